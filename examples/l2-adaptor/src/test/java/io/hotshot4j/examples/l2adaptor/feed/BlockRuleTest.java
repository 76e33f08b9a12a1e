package io.hotshot4j.examples.l2adaptor.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.Wallet;
import io.hotshot4j.examples.l2adaptor.chain.Inputs;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Which transactions go into a block, and where it ends. */
class BlockRuleTest {
  private static final long FEE = 100;
  private static final long GAS = 21_000;
  private static final long COST = FEE * GAS + 1;
  private static final Wallet ANN = new Wallet(1);
  private static final Wallet BOB = new Wallet(2);

  private long balance = 100 * COST;
  private long baseFee = FEE / 2;
  private long gasLimit = 100 * GAS;
  private int reads;

  @Test
  void keepsTheOrderOfAllSendersAndReadsThemTogether() throws IOException {
    assertEquals("+++", block(ann(0), BOB.transfer(0, FEE), ANN.transfer(1, FEE - 1)));
    assertEquals(1, reads);
  }

  @Test
  void skipsWrongNoncesWithoutEndingTheBlock() throws IOException {
    assertEquals("e+-e+", block(ann(1), ann(0), ann(0), ANN.transfer(2, FEE + 1), ann(1)));
  }

  @Test
  void endsWhenTheGasLimitsFillTheBlock() throws IOException {
    gasLimit = 2 * GAS;
    assertEquals("++", block(ann(0), ann(1), ann(2)));
    SignedTransaction huge = ANN.transfer(Wallet.CHAIN, 1, FEE, gasLimit + 1, Bytes.EMPTY);
    assertEquals("+-+", block(ann(0), huge, ann(1)));
    gasLimit--;
    assertEquals("+", block(ann(0), ann(1)));
  }

  @Test
  void endsWhenTheBalanceMayNotSuffice() throws IOException {
    balance = 2 * COST;
    assertEquals("++", block(ann(0), ann(1), ann(2)));
    balance--;
    assertEquals("+", block(ann(0), ann(1)));
    balance = COST - 1;
    assertEquals("-e", block(ann(0), ann(1)));
  }

  @Test
  void skippedSendersWithRisingFeeCapsAreReadTogether() throws IOException {
    balance = 0;
    assertEquals("--", block(ann(0), BOB.transfer(0, FEE + 1)));
    assertEquals(1, reads);
  }

  @Test
  void endsBeforeAHigherFeeCap() throws IOException {
    assertEquals("+", block(ann(0), BOB.transfer(0, FEE + 1)));
  }

  @Test
  void skipsFeeCapsBelowTheBaseFee() throws IOException {
    baseFee = FEE;
    assertEquals("+-+", block(ann(0), BOB.transfer(0, FEE - 1), ann(1)));
  }

  @Test
  void rulesOneJudgeEachTransactionAlone() {
    EthereumTransaction fifth = ann(5).transaction();
    assertEquals("+", alone(fifth, 5, COST, FEE, GAS));
    assertEquals("e", alone(fifth, 4, COST, FEE, GAS));
    assertEquals("-", alone(fifth, 6, COST, FEE, GAS));
    assertEquals("-", alone(fifth, 5, COST - 1, FEE, GAS));
    assertEquals("-", alone(fifth, 5, COST, FEE + 1, GAS));
    assertEquals("-", alone(fifth, 5, COST, FEE, GAS - 1));
  }

  private static SignedTransaction ann(long nonce) {
    return ANN.transfer(nonce, FEE);
  }

  private static String alone(
      EthereumTransaction transaction, long nonce, long balance, long baseFee, long gasLimit) {
    BlockRule.Account sender =
        new BlockRule.Account(BigInteger.valueOf(nonce), BigInteger.valueOf(balance));
    return mark(BlockRule.objection(transaction, sender, BigInteger.valueOf(baseFee), gasLimit));
  }

  private String block(SignedTransaction... transactions) throws IOException {
    List<Inputs.Entry> entries = new ArrayList<>();
    for (SignedTransaction transaction : transactions) {
      entries.add(new Inputs.Entry(new Position(1, entries.size()), transaction));
    }
    BlockRule.Account state = new BlockRule.Account(BigInteger.ZERO, BigInteger.valueOf(balance));
    BlockRule.Accounts node =
        addresses -> {
          reads++;
          return addresses.stream().collect(Collectors.toMap(it -> it, _ -> state));
        };
    return BlockRule.nextBlock(entries, node, BigInteger.valueOf(baseFee), gasLimit).stream()
        .map(outcome -> mark(outcome.skip()))
        .collect(Collectors.joining());
  }

  /** Included (+), skipped (-), or skipped as too early (e). */
  private static String mark(Optional<Skip> skip) {
    return skip.map(it -> it.tooEarly() ? "e" : "-").orElse("+");
  }
}
