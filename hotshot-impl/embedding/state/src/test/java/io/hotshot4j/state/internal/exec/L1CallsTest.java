package io.hotshot4j.state.internal.exec;

import static io.hotshot4j.state.internal.exec.CallResult.Status.DONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.state.LocalCluster;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Event;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.machine.WorkLimits;
import io.hotshot4j.state.receipt.MessageReceipt;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.state.typed.Since;
import io.hotshot4j.state.typed.TypedMachine;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which messages from L1 run as calls, for whom, and how they fail. */
class L1CallsTest {
  private static final Bytes SENDER = Bytes.ofHex("5afe".repeat(10));
  private static final Bytes PAY = encode(new Run("pay"));

  private sealed interface Call {}

  private record Run(String how) implements Call {
    Run {
      if (how.equals("unreadable")) {
        throw new AssertionError("from the constructor");
      }
    }
  }

  private record Work(long units) implements Call {}

  private record Give(List<Account> to, boolean isBurn) implements Call {}

  @Since(2)
  private record Added() implements Call {}

  /** Keeps a fee, and then counts the call under its caller. */
  private static class Machine implements TypedMachine<Call, Object> {
    WorkLimits limits = WorkLimits.DEFAULT;
    Object result = "done";

    @Override
    public Class<Call> callType() {
      return Call.class;
    }

    @Override
    public Optional<Class<?>> resultType(int version) {
      return Optional.of(String.class);
    }

    @Override
    public int machineVersion() {
      return 2;
    }

    @Override
    public WorkLimits workLimits(int version) {
      return limits;
    }

    @Override
    public boolean allowsAccount(int version, Call call, Account account) {
      return call instanceof Give give && give.isBurn;
    }

    @Override
    public void onL1Message(Store state, L1Message message, BlockInfo block) {
      state.add("handled", 1);
    }

    @Override
    public Outcome<Object> execute(Store state, Call call, Account caller, BlockInfo block) {
      state.add("fees", 1);
      state.emit("fee", block.client().encoded());
      state.keep();
      state.add("calls/" + caller, 1);
      state.emit("via", block.l1Message().map(L1Message::data).orElse(Bytes.EMPTY));
      state.charge(call instanceof Work work ? work.units : 0);
      return switch (call instanceof Run run ? run.how : "") {
        case "never" -> Outcome.never("as asked");
        case "later" -> Outcome.later();
        case "exception" -> throw new IllegalStateException("as asked");
        case "error" -> throw new AssertionError("as asked");
        case "overflow" -> throw new StackOverflowError();
        case "approve" -> Outcome.done("" + state.approveCommittee(block.committee()));
        default -> Outcome.done(result);
      };
    }
  }

  private static final class OptingIn extends Machine {
    @Override
    public boolean runsL1Calls(int version, boolean byDefault) {
      return version >= 2;
    }
  }

  private final Machine machine = new Machine();

  private static Bytes encode(Call call) {
    return Codec.of(Call.class).encode(call);
  }

  private static CallResult<?> send(Chain chain, long namespace, long gwei, Bytes data) {
    chain.inbox.send(index -> new L1Message(index, SENDER, namespace, gwei, data));
    return chain.block().delivery().orElseThrow().results().getFirst();
  }

  private static CallResult<?> send(Chain chain, Bytes data) {
    return send(chain, 0, 0, data);
  }

  private static long calls(Chain chain) {
    return chain.get("calls/" + new Account(SENDER));
  }

  /** Sends a call, and returns whether it has run as one. Otherwise the handler must have it. */
  private static boolean runs(Chain chain) {
    long calls = calls(chain);
    long handled = chain.get("handled");
    send(chain, PAY);
    assertEquals(calls + handled + 1, calls(chain) + chain.get("handled"));
    return calls(chain) > calls;
  }

  private static void upgrade(Chain chain) {
    for (int member = 0; member < 4; member++) {
      chain.block(chain.declaration(member, MemberUpgradeOrSkipConsent.READY));
    }
    chain.block();
    assertEquals(2, ExecutionVersions.of(chain.state).machineVersion());
  }

  @Test
  void aCallRunsOnceForItsSender() {
    Chain chain = new Chain(Chain.FOURTH, machine);
    CallResult<?> result = send(chain, PAY);
    chain.block();

    assertEquals(List.of(new Event("fee", SENDER), new Event("via", PAY)), result.events());
    assertEquals(List.of(1L, 0L), List.of(calls(chain), chain.get("handled")));
    assertEquals(1L, (long) chain.read(state -> state.scan("calls/").count()));
    assertEquals(Optional.empty(), chain.read(state -> state.l1Failure(0)));
    assertEquals(new Event("via", Bytes.EMPTY), chain.run(PAY.utf8()).getFirst().events().get(1));
  }

  @Test
  void everyOtherMessageReachesTheHandler() {
    Chain chain = new Chain(Chain.FOURTH, machine);
    send(chain, 0, 1, PAY);
    send(chain, 7, 0, PAY);
    send(chain, Bytes.ofUtf8(PAY.utf8() + " "));
    send(chain, SENDER);
    send(chain, encode(new Added()));
    assertEquals(List.of(0L, 5L), List.of(chain.get("fees"), chain.get("handled")));

    upgrade(chain);
    send(chain, encode(new Added()));
    assertEquals(1, calls(chain));
  }

  @Test
  void aChainThatSwitchesGetsNoCallsByDefault() {
    for (Genesis genesis : List.of(Chain.SECOND, Chain.THIRD)) {
      Chain chain = new Chain(genesis, machine);
      assertFalse(runs(chain));
      chain.switchRules(4);
      assertFalse(runs(chain));
      upgrade(chain);
      assertFalse(runs(chain));
    }
  }

  @Test
  void optingInNeedsBothTheRulesAndTheVersion() {
    Chain rulesFirst = new Chain(Chain.THIRD, new OptingIn());
    rulesFirst.switchRules(4);
    assertFalse(runs(rulesFirst));
    upgrade(rulesFirst);
    assertTrue(runs(rulesFirst));

    Chain versionFirst = new Chain(Chain.THIRD, new OptingIn());
    upgrade(versionFirst);
    assertFalse(runs(versionFirst));
    versionFirst.switchRules(4);
    assertTrue(runs(versionFirst));
  }

  @Test
  void theMachineOfANewChainCanOptOut() {
    assertFalse(runs(new Chain(Chain.FOURTH, new OptingIn())));
  }

  @ParameterizedTest
  @CsvSource({
    "never, 1, as asked",
    "exception, 1, IllegalStateException",
    "error, 1, AssertionError",
    "approve, 1, member",
    "later, 0, send it again",
    "unreadable, 0, from the constructor"
  })
  void aCallThatFailsKeepsItsFeeAndHoldsUpNoMessage(String how, int fees, String reason) {
    Chain chain = new Chain(Chain.FOURTH, machine);
    CallResult<?> result = send(chain, Bytes.ofUtf8(PAY.utf8().replace("pay", how)));

    Driver.mentions(String.valueOf(result.reason()), reason);
    assertEquals(fees, result.events().size());
    assertEquals(List.of((long) fees, 0L), List.of(chain.get("fees"), calls(chain)));
    assertTrue(chain.read(state -> state.l1Failure(0)).isPresent());
    assertTrue(runs(chain));
  }

  @Test
  void aFailureOfTheJvmIsNoOutcome() {
    Chain chain = new Chain(Chain.FOURTH, machine);
    assertThrows(NodeLocalFailure.class, () -> send(chain, encode(new Run("overflow"))));
  }

  @ParameterizedTest
  @CsvSource({"1000, 9000", "9000, 1000"})
  void theLowerWorkLimitAppliesAndTheWorkCountsForTheBlock(long perCall, long perMessage) {
    machine.limits = WorkLimits.of(perCall, 1500).withPerMessage(perMessage);
    Chain chain = new Chain(Chain.FOURTH, machine);
    assertEquals(DONE, send(chain, encode(new Work(500))).status());
    Driver.mentions(String.valueOf(send(chain, encode(new Work(1000))).reason()), "1000 units");

    IntStream.range(0, 3)
        .forEach(
            _ -> chain.inbox.send(at -> new L1Message(at, SENDER, 0, 0, encode(new Work(500)))));
    BlockExecutor<Object> block = chain.begin(() -> false);
    chain.deliver(block);
    assertTrue(block.isOverLimit());
  }

  @Test
  void theCommitmentCoversTheResult() {
    Hash usual = commitmentWithResult("done");
    assertEquals(usual, commitmentWithResult("done"));
    assertNotEquals(usual, commitmentWithResult("other"));

    machine.result = 1L;
    CallResult<?> result = send(new Chain(Chain.FOURTH, machine), PAY);
    Driver.mentions(String.valueOf(result.reason()), "does not fit");
  }

  private Hash commitmentWithResult(String result) {
    machine.result = result;
    Chain chain = new Chain(Chain.FOURTH, machine);
    send(chain, PAY);
    return chain.state.commitment();
  }

  @Test
  void aCallForAnAccountThatNobodyControlsFailsUnlessTheMachineAllowsIt() {
    Chain chain = new Chain(Chain.FOURTH, machine);
    Account own = new Account(SENDER);
    assertEquals(DONE, send(chain, encode(new Give(List.of(own), false))).status());

    for (String lost :
        List.of(Chain.BRIDGE.toHex(), "00".repeat(20), "00".repeat(12) + SENDER.toHex())) {
      List<Account> to = List.of(own, Account.parse(lost));
      long fees = chain.get("fees");
      Driver.mentions(String.valueOf(send(chain, encode(new Give(to, false))).reason()), "be lost");
      assertEquals(fees, chain.get("fees"));
      assertEquals(DONE, send(chain, encode(new Give(to, true))).status());
    }
  }

  @Test
  void theReceiptOfAFailedCallHasItsReasonAndWhatItHasKept() {
    try (var cluster = LocalCluster.start(1, machine)) {
      MessageReceipt receipt = cluster.deliverL1Message(SENDER, 0, encode(new Run("never")));
      assertEquals(Optional.of("as asked"), receipt.failure());
      assertEquals(List.of(new Event("fee", SENDER)), receipt.events());
      assertEquals(Optional.empty(), receipt.refund());
    }
  }
}
