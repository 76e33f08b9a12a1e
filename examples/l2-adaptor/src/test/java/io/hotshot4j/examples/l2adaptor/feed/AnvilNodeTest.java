package io.hotshot4j.examples.l2adaptor.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.examples.ethereum.EthereumAddress;
import io.hotshot4j.examples.ethereum.EthereumTransaction;
import io.hotshot4j.examples.l2adaptor.Wallet;
import java.math.BigInteger;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which transactions a rollup executes, and where its chain says that it is. */
class AnvilNodeTest {
  private static final BigInteger ETHER = BigInteger.TEN.pow(18);
  private static final BigInteger GWEI = BigInteger.TEN.pow(9);
  private static final BigInteger BLOCK_GAS = BigInteger.valueOf(30_000_000);

  @Test
  void feeRecipientIsThePosition() {
    for (Position position :
        new Position[] {new Position(0, 0), new Position(1L << 62, Integer.MAX_VALUE)}) {
      assertEquals(position, Cursor.positionOf(Cursor.feeRecipient(position)));
    }
    assertEquals(Position.START, Cursor.positionOf(EthereumAddress.ZERO));
    assertTrue(Position.START.compareTo(new Position(0, 0)) < 0);
  }

  @Test
  void onlyWhatTheStateAllows() {
    EthereumTransaction transaction = new Wallet(1).transfer(5).transaction();
    assertEquals(Optional.empty(), judged(transaction, 5, ETHER, GWEI, BLOCK_GAS));
    assertEquals(Optional.of(true), tooEarly(judged(transaction, 4, ETHER, GWEI, BLOCK_GAS)));
    assertEquals(Optional.of(false), tooEarly(judged(transaction, 6, ETHER, GWEI, BLOCK_GAS)));
    BigInteger cost = transaction.upfrontCost();
    assertEquals(Optional.empty(), judged(transaction, 5, cost, GWEI, BLOCK_GAS));
    assertEquals(
        Optional.of(false),
        tooEarly(judged(transaction, 5, cost.subtract(BigInteger.ONE), GWEI, BLOCK_GAS)));
    assertEquals(
        Optional.of(false),
        tooEarly(judged(transaction, 5, ETHER, GWEI.multiply(BigInteger.TEN), BLOCK_GAS)));
    assertEquals(
        Optional.of(false),
        tooEarly(judged(transaction, 5, ETHER, GWEI, BigInteger.valueOf(20_999))));
  }

  private static Optional<Boolean> tooEarly(Optional<Skip> skip) {
    return skip.map(Skip::tooEarly);
  }

  private static Optional<Skip> judged(
      EthereumTransaction transaction,
      long nonce,
      BigInteger balance,
      BigInteger baseFee,
      BigInteger blockGas) {
    return BlockRule.objection(
        transaction,
        new BlockRule.Account(BigInteger.valueOf(nonce), balance),
        baseFee,
        blockGas.longValue());
  }
}
