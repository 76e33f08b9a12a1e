package io.hotshot4j.runtimesim.app;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RollupSimulationTest {
  private static final StateMachine<Long> MACHINE = (_, _, _) -> Outcome.done(0L);

  private static void assertRefused(String why, Consumer<RollupSimulation> use) {
    String message =
        assertThrows(RuntimeException.class, () -> use.accept(RollupSimulation.of(_ -> MACHINE)))
            .toString();
    assertTrue(message.contains(why), message);
  }

  @Test
  @Tag("slow")
  void aMachineThatRefusesEveryDepositDoesNotPass() {
    assertRefused("only refunds", it -> it.seed(19).withdrawals((_, _) -> Optional.empty()).run());
  }

  @Test
  void wrongSettingsAreExplained() {
    assertRefused("at least 1", it -> it.versions(0));
    assertRefused("at least 1", it -> it.seeds(1, 0));
    assertRefused("at least one", it -> it.wallets());
    assertRefused("none twice", it -> it.wallets("alice", "alice"));
    assertRefused("set withdrawals", RollupSimulation::run);
    assertRefused(
        "version 2 has machineVersion() 1",
        it -> it.versions(2).withdrawals((_, _) -> Optional.empty()).run());
  }
}
