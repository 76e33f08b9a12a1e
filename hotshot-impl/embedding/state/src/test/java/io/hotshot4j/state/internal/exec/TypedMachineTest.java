package io.hotshot4j.state.internal.exec;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.internal.Recipients;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.Admission;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.machine.WorkLimits;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.state.typed.Since;
import io.hotshot4j.state.typed.Table;
import io.hotshot4j.state.typed.TypedMachine;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TypedMachineTest {
  private static final String PAINT = "{\"Paint\":{\"color\":\"RED\"}}";
  private static final String WASH = "{\"Wash\":{}}";
  private static final List<String> ADDED = List.of(PAINT.replace("RED", "AMBER"), "{\"Burn\":{}}");
  private static final PublicKey WALLET = Driver.signer(Chain.WALLET).publicKey();

  private sealed interface Old {
    enum Color {
      RED,
      BLUE
    }

    record Paint(Color color) implements Old {}

    record Wash() implements Old {}
  }

  /** Reorders the records and constants, and adds one of each. */
  private sealed interface New {
    enum Color {
      @Since(2)
      AMBER,
      BLUE,
      RED
    }

    @Since(2)
    record Burn() implements New {}

    record Wash() implements New {}

    record Paint(Color color) implements New {}
  }

  private record Machine<C>(Class<C> callType, int machineVersion)
      implements TypedMachine<C, Object> {
    @Override
    public Outcome<Object> execute(Store state, C call, Account caller, BlockInfo block) {
      Table.of("log", Long.class, callType).put(state, state.add("calls", 1), call);
      return Outcome.done(caller);
    }

    @Override
    public Admission check(StateView state, C call, Account caller) {
      return Admission.accept(caller.bytes().length());
    }
  }

  @Test
  void aMalformedCallIsRefusedAtAdmissionAndInABlock() {
    Chain chain = new Chain(Chain.THIRD, new Machine<>(Old.class, 1));
    String reason = "malformed call: expected the end at byte 11";
    assertEquals(reason, check(chain, WASH + "x").reason());
    assertEquals(
        List.of(CallResult.of(Outcome.never(reason), Optional.empty())), chain.run(WASH + "x"));
    assertEquals(0, chain.get("calls"));

    assertEquals(32, check(chain, WASH).priority());
    assertEquals(Account.of(WALLET), chain.run(WASH).getFirst().result());
  }

  @Test
  void oldAndNewCodeAgreeUntilTheSwitch() {
    for (Genesis genesis : List.of(Chain.FIRST, Chain.THIRD)) {
      Chain old = new Chain(genesis, new Machine<>(Old.class, 1));
      Chain upgraded = new Chain(genesis, new Machine<>(New.class, 2));
      for (String call : List.of(PAINT, WASH, ADDED.get(0), ADDED.get(1))) {
        assertEquals(check(old, call).toString(), check(upgraded, call).toString());
        assertEquals(old.run(call), upgraded.run(call));
        assertEquals(old.state.commitment(), upgraded.state.commitment());
      }
      assertEquals(2, upgraded.get("calls"));
    }
  }

  @Test
  void addedCallsRunAfterTheSwitch() {
    Chain chain = new Chain(Chain.THIRD, new Machine<>(New.class, 2));
    for (int member = 0; member < 4; member++) {
      chain.block(chain.declaration(member, MemberUpgradeOrSkipConsent.READY));
    }
    chain.block();
    for (String call : ADDED) {
      assertTrue(check(chain, call).isAccepted());
      assertEquals(CallResult.Status.DONE, chain.run(call).getFirst().status());
    }
  }

  private sealed interface Payment {
    record Line(Bytes memo, Optional<Account> to) {}

    record Pay(Account first, List<Line> lines) implements Payment {}

    record Burn(Account at) implements Payment {}
  }

  private static final class Payments implements TypedMachine<Payment, Object> {
    @Override
    public Class<Payment> callType() {
      return Payment.class;
    }

    @Override
    public WorkLimits workLimits(int version) {
      return WorkLimits.of(275, 1000);
    }

    @Override
    public boolean allowsAccount(int version, Payment call, Account account) {
      return call instanceof Payment.Burn;
    }

    @Override
    public Outcome<Object> execute(Store state, Payment call, Account caller, BlockInfo block) {
      return Outcome.done(true);
    }
  }

  @Test
  void anAccountThatNobodyControlsIsNotAdmittedInAnyFieldUnlessTheMachineAllowsIt() {
    Chain chain = new Chain(Chain.THIRD, new Payments());
    Account own = Account.of(WALLET);
    Function<Payment, String> json = call -> Codec.of(Payment.class).encode(call).utf8();
    for (String hex :
        List.of("00".repeat(20), "00".repeat(12) + "ab".repeat(20), "ff".repeat(32))) {
      Account lost = Account.parse(hex);
      var memo = new Payment.Line(lost.bytes(), Optional.empty());
      var line = new Payment.Line(Bytes.EMPTY, Optional.of(lost));
      for (Payment call :
          List.of(new Payment.Pay(lost, List.of()), new Payment.Pay(own, List.of(memo, line)))) {
        Driver.mentions(check(chain, json.apply(call)).reason(), "would be lost");
        // Admission is local policy, so the blocks that have such a call still replay.
        assertEquals(CallResult.Status.DONE, chain.run(json.apply(call)).getFirst().status());
      }
      assertTrue(check(chain, json.apply(new Payment.Pay(own, List.of(memo)))).isAccepted());
      assertTrue(check(chain, json.apply(new Payment.Burn(lost))).isAccepted());
    }
  }

  @Test
  void eachKeyInACallCountsTowardsTheWorkLimitOfItsCheck() {
    Chain chain = new Chain(Chain.FOURTH, new Payments());
    List<Payment.Line> lines =
        IntStream.range(0, 5)
            .mapToObj(i -> Account.of(Driver.signer(i).publicKey()))
            .map(to -> new Payment.Line(Bytes.EMPTY, Optional.of(to)))
            .toList();
    IntFunction<Admission> check =
        count ->
            ReadOnlyStateView.check(
                chain.machine,
                chain.state,
                BlockHeight.GENESIS,
                0,
                Transaction.of(
                    Codec.of(Payment.class)
                        .encode(new Payment.Pay(Account.of(WALLET), lines.subList(0, count)))),
                WALLET,
                new StateKeyChangeTracker().newReadSet(),
                Recipients.WITHOUT_L1);
    assertTrue(check.apply(4).isAccepted());
    assertEquals("the limit of 275 units of work is exceeded", check.apply(5).reason());
  }

  @Test
  void aNodeDoesNotStartWithCallsThatItCannotDecode() {
    assertThrows(
        UnsupportedOperationException.class,
        () -> ReplicatedState.builder(new Machine<>(Double.class, 1), Backend.memory()));
  }

  private static Admission check(Chain chain, String call) {
    return chain.read(state ->
        assertDoesNotThrow(() -> chain.machine.check(state, Transaction.ofUtf8(call), WALLET)));
  }
}
