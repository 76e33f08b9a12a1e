package io.hotshot4j.testkit;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each check of the committee kit finds something, and only what it is about. */
class BrokenCommitteeTest {
  enum CommitteeDefect implements Defect {
    NONE,
    DIFFERS_BETWEEN_NODES("committeeIsAFunctionOfTheState"),
    IGNORES_THE_GIVEN_STATE("committeeIsAFunctionOfTheState"),
    CHANGES_WITH_EVERY_BLOCK("committeeIsAFunctionOfTheState", "committeeIsSteady"),
    LIMITS_DIFFER_BETWEEN_NODES("committeeIsAFunctionOfTheState"),
    LIMITS_IGNORE_THE_GIVEN_STATE("committeeIsAFunctionOfTheState"),
    LIMITS_CHANGE_WITH_EVERY_BLOCK("committeeIsAFunctionOfTheState", "committeeIsSteady"),
    REJECTS_ENDING_BLOCKS("endingBlocksAreValid");

    private final Set<String> foundBy;

    CommitteeDefect(String... foundBy) {
      this.foundBy = Set.of(foundBy);
    }

    @Override
    public Set<String> foundBy() {
      return foundBy;
    }
  }

  /** Names one member, whose stake grows with each transaction, as the limits do. */
  private static final class Counter implements Application {
    private final CommitteeDefect defect;
    private final int node;
    private long transactions;
    private long blocks;

    Counter(CommitteeDefect defect, int node) {
      this.defect = defect;
      this.node = node;
    }

    private long count(StateRef state) {
      return state.reference() instanceof Long count ? count : transactions;
    }

    @Override
    public Optional<Committee> committee(StateRef after) {
      long stake =
          switch (defect) {
            case DIFFERS_BETWEEN_NODES -> count(after) + node;
            case IGNORES_THE_GIVEN_STATE -> transactions;
            case CHANGES_WITH_EVERY_BLOCK -> count(after) + blocks;
            default -> count(after);
          };
      return Optional.of(
          Committee.of(List.of(new Member(new PublicKey(Bytes.ofUtf8("key")), 1 + stake))));
    }

    @Override
    public Optional<BlockLimits> limits(StateRef after) {
      long more =
          switch (defect) {
            case LIMITS_DIFFER_BETWEEN_NODES -> count(after) + node;
            case LIMITS_IGNORE_THE_GIVEN_STATE -> transactions;
            case LIMITS_CHANGE_WITH_EVERY_BLOCK -> count(after) + blocks;
            default -> count(after);
          };
      return Optional.of(
          new BlockLimits(
              Genesis.DEFAULT_MAX_BLOCK_BYTES, Genesis.DEFAULT_MAX_TRANSACTIONS + (int) more));
    }

    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      long count = count(block.parentState()) + block.payload().transactions().size();
      return CompletableFuture.completedStage(
          defect == CommitteeDefect.REJECTS_ENDING_BLOCKS
                  && block.block().header().end().isPresent()
              ? Verdict.reject("unexpected end")
              : Verdict.accept(new StateRef(Statements.hash((int) count), count)));
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      transactions += block.transactions().size();
      blocks++;
      return CompletableFuture.completedStage(null);
    }
  }

  @ExtendWith(Kit.Resolver.class)
  static class App extends CommitteeTck {
    private final CommitteeDefect defect;
    private int nodes;

    App(CommitteeDefect defect) {
      this.defect = defect;
    }

    @Override
    protected Application application() {
      return new Counter(defect, nodes++);
    }

    @Override
    protected List<Transaction> change(int number, Genesis genesis) {
      return List.of(Transaction.ofUtf8("change " + number));
    }
  }

  @ParameterizedTest
  @EnumSource
  void defectIsFoundByTheRightChecks(CommitteeDefect defect) {
    for (Throwable failure : Kit.expect(App.class, defect)) {
      assertTrue(failure.toString().contains(") was violated "), failure::toString);
    }
  }
}
