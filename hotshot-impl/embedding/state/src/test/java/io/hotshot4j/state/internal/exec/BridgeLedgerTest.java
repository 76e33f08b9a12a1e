package io.hotshot4j.state.internal.exec;

import static io.hotshot4j.state.internal.app.Driver.mentions;
import static io.hotshot4j.state.internal.app.Script.address;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.state.internal.wire.SignedRequest;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.WorkLimits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Rules W1 to W3. */
class BridgeLedgerTest {
  private static final Bytes SENDER = address(7);

  private final Teller machine = new Teller();
  private final Chain chain = new Chain(Chain.SECOND, machine);

  private void deposit(long gwei, String script) {
    chain.deposit(SENDER, gwei, script);
    chain.block();
  }

  private void assertAccount(long held, long count) {
    assertEquals(
        List.of(held, count),
        List.of(chain.read(StateView::bridgedGwei), BridgeLedger.of(chain.state).count()));
  }

  private List<Withdrawal> to(int recipient, long fromIndex) {
    return chain.read(state -> state.withdrawals(address(recipient), fromIndex).toList());
  }

  private static Withdrawal paid(long index, int recipient, long gwei) {
    return new Withdrawal(index, address(recipient), gwei, OptionalLong.empty());
  }

  private static Withdrawal refund(long index, long gwei, long message) {
    return new Withdrawal(index, SENDER, gwei, OptionalLong.of(message));
  }

  @Test
  void theAccountIsAbsentBeforeTheFirstDeposit() {
    chain.deposit(SENDER, 0, "held");
    chain.deposit(SENDER, 0, "boom");
    mentions(String.valueOf(chain.run("pay 1 1").getFirst().reason()), "the machine holds 0");
    assertNull(chain.state.from(Bytes.ofHex("07")).next());
    assertAccount(0, 0);
  }

  @Test
  void theStateHasTheSpecifiedEntries() {
    deposit(0x103, "held");
    assertEquals(0x103, chain.get("held"));
    assertEquals("0000000000000103" + "00".repeat(40), stored("07"));
    chain.run("pay 1 1; pay 2 2");
    Hash first = paid(0, 1, 1).commitment();
    Hash root = BlockTree.EMPTY.append(first).append(paid(1, 2, 2).commitment()).root();
    String hex = Bytes.wrap(root.toByteArray()).toHex();
    assertEquals("0000000000000100" + "0000000000000002" + hex, stored("07"));
    assertEquals(paid(1, 2, 2).encoded().toHex(), stored("08" + "0000000000000001"));
    assertEquals(hex, stored("09" + "01" + "0000000000000000"));
    assertEquals("", stored("0a" + "02".repeat(20) + "0000000000000001"));
  }

  private String stored(String key) {
    return chain.state.get(Bytes.ofHex(key)).orElseThrow().toHex();
  }

  @Test
  void aMachineWithdrawsWhatItHoldsAndNothingElse() {
    deposit(10, "-");
    List<String> calls =
        List.of(
            "pay 1 11", "pay 1 0", "pay 1 -1", "pay 1 " + Long.MIN_VALUE, "pay 0 1", "short 19");
    for (String call : calls) {
      mentions(String.valueOf(chain.run("try " + call).getFirst().result()), "IllegalArgument");
      assertAccount(10, 0);
    }
    List<CallResult<Object>> results = chain.run("pay 1 4", "pay 2 5", "pay 1 2", "pay 1 1");
    assertEquals(CallResult.Status.THREW, results.get(2).status());
    assertEquals(2L, results.get(3).result());
    assertAccount(0, 3);
    assertEquals(List.of(paid(0, 1, 4), paid(2, 1, 1)), to(1, 0));
    assertEquals(List.of(paid(2, 1, 1)), to(1, 2));
    assertEquals(List.of(), to(1, Long.MAX_VALUE));
    assertThrows(IllegalArgumentException.class, () -> to(1, -1));
    assertThrows(
        IllegalArgumentException.class, () -> chain.read(it -> it.withdrawals(Bytes.EMPTY, 0)));
  }

  @Test
  void aWithdrawalSharesTheFateOfTheOtherWrites() {
    deposit(100, "-");
    chain.run(
        "pay 1 1; boom",
        "pay 1 2; never",
        "pay 1 3; keep; later",
        "pay 2 4; keep; pay 1 5; boom",
        "pay 2 6; keep; pay 1 7; never");
    assertAccount(90, 2);
    assertEquals(List.of(), to(1, 0));
    assertEquals(List.of(paid(0, 2, 4), paid(1, 2, 6)), to(2, 0));
  }

  @Test
  void hooksMessagesAndMigrationsWithdraw() {
    deposit(10, "pay 1 3");
    machine.hooks = "pay 2 1";
    chain.block();
    assertAccount(5, 3);
    machine.hooks = "pay 2 1; boom";
    machine.version = 2;
    chain.block(
        IntStream.range(0, 3)
            .mapToObj(member -> chain.declaration(member, MemberUpgradeOrSkipConsent.APPROVED))
            .toArray(SignedRequest[]::new));
    chain.block();
    assertAccount(4, 4);
    assertEquals(List.of(paid(3, 9, 1)), to(9, 0));
  }

  @Test
  void aFailedDepositIsRefundedWhateverItsHandlerHasKept() {
    chain.deposit(SENDER, 10, "-");
    chain.deposit(SENDER, 5, "pay 1 15; held; keep; boom");
    chain.deposit(SENDER, 0, "pay 1 1; boom");
    chain.deposit(SENDER, 6, "boom");
    chain.run("boom"); // A later rollback must not take the refund along.
    assertAccount(10, 2);
    assertEquals(List.of(refund(0, 5, 1), refund(1, 6, 3)), to(7, 0));
    assertEquals(List.of(), to(1, 0));
  }

  @Test
  void aDepositThatTheMachineCannotHoldIsRefunded() {
    deposit(Long.MAX_VALUE - 1, "-");
    deposit(2, "-");
    deposit(1, "-");
    assertAccount(Long.MAX_VALUE, 1);
    assertEquals(List.of(refund(0, 2, 1)), to(7, 0));
  }

  @Test
  void aRefundNeedsNoWorkAndTakesAnySender() {
    machine.limits = WorkLimits.of(1, 1);
    for (int i = 0; i < 16; i++) {
      chain.deposit(address(0), 3, "-");
    }
    chain.block();
    assertAccount(0, 16);
    assertEquals(16, to(0, 0).size());
  }

  @Test
  void aDepositWithoutAnOutcomeIsNotConsumed() {
    chain.deposit(SENDER, 1, "assert");
    assertThrows(NodeLocalFailure.class, chain::block);
  }

  @Test
  void theWorkDoesNotDependOnTheNumberOfWithdrawals() {
    deposit(100, "-");
    for (int i = 0; i < 9; i++) {
      assertEquals(10L + 500, chain.run("pay 1 1; used").getFirst().result());
    }
    assertEquals(10L + 500, chain.run("try pay 1 0; used").getFirst().result());
    assertEquals(10L + 10 + 3 * 20, chain.run("list 1 3; used").getFirst().result());
    assertEquals(10L + 10 + 50, chain.run("held; used").getFirst().result());
  }

  @Test
  void catchingTheEndOfTheWorkSavesNothing() {
    deposit(100, "-");
    machine.limits = WorkLimits.of(10 + 2 * 500 - 1, 1 << 20);
    chain.run("pay 1 1; try pay 1 1; try keep");
    assertAccount(100, 0);
    deposit(5, "pay 1 1; keep; try pay 1 1");
    assertAccount(100, 1);
    assertEquals(List.of(refund(0, 5, 1)), to(7, 0));
  }

  @Test
  void theLimitOnWritesNeverSplitsAWithdrawal() {
    machine.limits = WorkMeter.UNLIMITED;
    deposit(100, "pay 2 1");
    int full = (1 << 20) - 129;
    String almost = ("fill " + full + "; ").repeat(15) + "fill " + (full - 1) + "; ";
    Object result = chain.run(almost + "pay 1 1; try pay 1 1").getFirst().result();
    mentions(String.valueOf(result), "cannot write any more");
    assertAccount(98, 2);
    assertEquals(List.of(paid(1, 1, 1)), to(1, 0));

    deposit(5, almost + "pay 1 1");
    assertEquals(List.of(refund(2, 5, 1)), to(7, 0));
  }

  @Test
  void aFailureOfTheJvmBetweenTheWritesCannotBeSwallowed() {
    WriteOverlay overlay = new WriteOverlay(chain.state);
    Map<Bytes, Bytes> failing =
        new HashMap<>() {
          private static final long serialVersionUID = 1L;

          @Override
          public void forEach(BiConsumer<? super Bytes, ? super Bytes> action) {
            throw new StackOverflowError();
          }
        };
    assertThrows(StackOverflowError.class, () -> overlay.setAll(failing));
    assertThrows(StackOverflowError.class, overlay::requireHealthy);
  }
}
