package io.hotshot4j.examples.accounts;

import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtimesim.app.ApplicationSimulation;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AccountsSimulationTest {
  private static final Map<String, Long> BALANCES = Map.of("alice", 1_000L, "bob", 0L);

  @Tag("slow")
  @Test
  void keepsUpWithASlowDatabase() {
    ApplicationSimulation.of(() -> new Accounts(BALANCES))
        .initialState(Accounts.initialState(BALANCES))
        .transactions(number -> Transaction.ofUtf8("alice " + (number + 1) + " bob 1"))
        .transactionCost(_ -> Duration.ofMillis(10))
        .commitTime(Duration.ofMillis(300))
        .run();
  }

  @Tag("slow")
  // snippet:simulation
  @Test
  void survivesCrashesAndLostMessages() {
    ApplicationSimulation.of(() -> new Accounts(BALANCES))
        .initialState(Accounts.initialState(BALANCES))
        .transactions(number -> Transaction.ofUtf8("alice " + (number + 1) + " bob 1"))
        .state(Accounts::toString)
        .run();
  }
  // end:simulation
}
