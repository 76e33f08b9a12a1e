package io.hotshot4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DurableApplication;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each check of the application kit finds something, and only what it is about. */
class BrokenApplicationTest {
  @ExtendWith(Kit.Resolver.class)
  static class App extends ApplicationTck {
    private final Map<Application, TinyApplication.Ledger> ledgers = new IdentityHashMap<>();
    private final AppDefect defect;

    App(AppDefect defect) {
      this.defect = defect;
    }

    @Override
    protected Application application() {
      return on(new TinyApplication.Ledger());
    }

    @Override
    protected Application restarted(Application application) {
      TinyApplication.Ledger kept = Objects.requireNonNull(ledgers.get(application));
      return on(
          defect == AppDefect.CLAIMS_MORE_THAN_IT_KEPT && kept.height > 3 ? shortened(kept) : kept);
    }

    @Override
    protected Hash initialState() {
      return defect == AppDefect.BEGINS_WITH_A_STATE_THAT_NO_GENESIS_NAMES
          ? Hash.ZERO
          : TinyApplication.INITIAL_STATE;
    }

    private static TinyApplication.Ledger shortened(TinyApplication.Ledger kept) {
      TinyApplication.Ledger ledger = new TinyApplication.Ledger();
      ledger.height = 3;
      ledger.entries.addAll(kept.entries.subList(0, 2));
      return ledger;
    }

    private Application on(TinyApplication.Ledger ledger) {
      Application application = new TinyApplication(defect, ledger, ledgers.size());
      ledgers.put(application, ledger);
      return application;
    }

    @Override
    protected Object state(Application application) {
      return ((TinyApplication) application).state();
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void defectIsFoundByTheRightChecks(AppDefect defect) {
    for (Throwable failure : Kit.expect(App.class, defect)) {
      assertTrue(failure.toString().contains(") was violated "), failure::toString);
    }
  }

  @Test
  void aFailureNamesTheRuleAndTheTransaction() {
    App kit = new App(AppDefect.BUILDS_ONE_TRANSACTION_WRONGLY);
    List<String> report =
        String.valueOf(assertThrows(AssertionError.class, kit::builtBlocksAreValid).getMessage())
            .lines()
            .toList();
    assertEquals(
        "A3 (a block that build produces passes validate) was violated at height 8:",
        report.getFirst());
    assertEquals(
        List.of(
            "  validate then rejected it: another state",
            "  transaction " + Transaction.ofUtf8("transaction 37") + ": \"transaction 37\""),
        report.subList(2, report.size()));
  }

  /** Keeps its state in every block, and may not report that state. */
  private record Durable(Optional<DurableState> durableState) implements DurableApplication {
    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      return CompletableFuture.completedStage(Verdict.accept(block.parentState()));
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      return CompletableFuture.completedStage(null);
    }
  }

  private static App reporting(Optional<DurableState> state) {
    return new App(AppDefect.NONE) {
      @Override
      protected Application application() {
        return new Durable(state);
      }
    };
  }

  @Test
  void aDatabaseMustReportTheStateThatTheGenesisDeclares() throws Exception {
    reporting(Optional.of(new DurableState(BlockHeight.GENESIS, TinyApplication.INITIAL_STATE)))
        .emptyBlockIsValidOnGenesis();
    var failure =
        assertThrows(AssertionError.class, reporting(Optional.empty())::emptyBlockIsValidOnGenesis);
    assertTrue(failure.toString().contains("durableState reports none"), failure::toString);
  }

  @Test
  void everyCheckFindsADefect() {
    Set<String> finding = new HashSet<>();
    for (AppDefect defect : AppDefect.values()) {
      finding.addAll(defect.foundBy());
    }
    assertEquals(Kit.checksOf(App.class, AppDefect.NONE), new TreeSet<>(finding));
  }
}
