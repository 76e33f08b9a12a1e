package io.hotshot4j.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateBuilder;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Counters;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A network of one member, whose state machine keeps all deposits. */
final class OneMember {
  static final String BOB = "0x" + "b0".repeat(20);
  static final Counters<Account> CASH = Counters.of("cash", Account.class);
  static final Transaction WITHDRAW = Transaction.ofUtf8("withdraw");
  static final Transaction OTHER = Transaction.ofUtf8("other");

  private OneMember() {}

  private static final class Machine implements StateMachine<Long> {
    @Override
    public Outcome<Long> execute(Store state, Transaction transaction, BlockInfo block) {
      state.put(Bytes.ofUtf8("last"), transaction.bytes());
      return Outcome.done(transaction.equals(WITHDRAW) ? state.withdraw(Bytes.ofHex(BOB), 1) : -1);
    }

    @Override
    public void onL1Message(Store state, L1Message message, BlockInfo block) {}
  }

  static Genesis genesis(Path home) {
    return Rollup.genesis(
        List.of(Seat.of(NodeHome.of(home).key())), new Machine(), FakeBridge.CHAIN_ID);
  }

  static StateBuilder<Long> node(Path home, Genesis genesis) {
    return node(home, genesis, new Machine());
  }

  static StateBuilder<Long> node(Path home, Genesis genesis, StateMachine<Long> machine) {
    return ReplicatedState.builder(machine, Backend.memory())
        .home(home)
        .genesis(genesis)
        .history(0, 0)
        .transport(self -> MemoryNetwork.create().endpoint(self.id()));
  }

  static Rollup.Builder<Long> rollup(Path home, Genesis genesis, FakeBridge bridge) {
    return Rollup.builder(node(home, genesis), bridge.address.toString(), bridge.url())
        .pollInterval(Duration.ofMillis(100));
  }

  static void awaitDelivered(Rollup<?> rollup, long messages) {
    Eventually.until(
        messages + " messages",
        () -> rollup.state().l1Status().position().filter(at -> at.next() == messages).isPresent(),
        rollup::problem);
  }
}
