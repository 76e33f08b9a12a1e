package io.hotshot4j.node.chain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Screening;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Replays the chain of a real node through applications. */
@Timeout(120)
class ReplayTest {
  private final NodeHome home;
  private final Path source;
  private long submitted;
  private BlockHeight latest = BlockHeight.GENESIS;

  /** Counts transactions. */
  private static class Counter implements SnapshotApplication {
    volatile long count;
    volatile BlockHeight height = BlockHeight.GENESIS;
    private Optional<EpochHistory> epochs = Optional.empty();

    private static Hash hash(long count) {
      return count == 0 ? Hash.ZERO : new CanonicalWriter(8).i64(count).sha256();
    }

    @Override
    public void setEpochHistory(EpochHistory history) {
      epochs = Optional.of(history);
    }

    @Override
    public BlockHeight onStart(BlockHeight lastDecided) {
      return height;
    }

    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      long before = block.parentState().reference() instanceof Long known ? known : count;
      long after = before + block.payload().transactions().size();
      return CompletableFuture.completedStage(Verdict.accept(new StateRef(hash(after), after)));
    }

    @Override
    public synchronized CompletionStage<Void> onDecide(DecidedBlock block) {
      epochs.orElseThrow().missedLeaders(block.block().leaf()); // Throws without the parent.
      count += block.payload().transactions().size();
      height = block.height();
      return CompletableFuture.completedStage(null);
    }

    @Override
    public CompletionStage<Bytes> snapshot(DecidedBlock at) {
      return CompletableFuture.completedStage(Bytes.ofLong(count));
    }

    @Override
    public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) {
      return Optional.of(hash(snapshot.toLong()));
    }

    @Override
    public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
      count = snapshot.toLong();
      height = at.height();
      return CompletableFuture.completedStage(hash(count));
    }
  }

  /** Counts the transactions of payloads, which its state does not depend on. */
  private static final class Log implements DispersedApplication {
    private long count;

    @Override
    public CompletionStage<Verdict> validateHeader(Block block, StateRef parentState) {
      return CompletableFuture.completedStage(Verdict.accept(parentState));
    }

    @Override
    public CompletionStage<Void> onDecideHeader(Block block, CommitProof proof) {
      return CompletableFuture.completedStage(null);
    }

    @Override
    public CompletionStage<Void> onPayload(BlockHeight height, Payload payload) {
      count += payload.transactions().size();
      return CompletableFuture.completedStage(null);
    }
  }

  ReplayTest(@TempDir Path directory) {
    source = directory.resolve("home");
    home = NodeHome.of(source);
  }

  private Genesis genesis() {
    return Genesis.of(Committee.ofEqualStake(List.of(home.publicKey())));
  }

  private void decide(
      Application application, UnaryOperator<Node.Builder> more, BooleanSupplier isDone) {
    Node.Builder builder =
        Node.builder()
            .home(home)
            .genesis(genesis())
            .application(_ -> application)
            .transport(run -> MemoryNetwork.create().endpoint(run.id()));
    try (Node node = more.apply(builder).start()) {
      while (!isDone.getAsBoolean()) {
        latest =
            node.engine()
                .submitForReceipt(Transaction.ofUtf8("+" + submitted++))
                .toCompletableFuture()
                .join()
                .height()
                .orElseThrow();
      }
    }
  }

  private <T extends Throwable> T refused(Class<T> type, String why, Application application) {
    T failure = assertThrows(type, () -> Replay.of(source).run(_ -> application));
    assertTrue(String.valueOf(failure.getMessage()).contains(why), failure.getMessage());
    return failure;
  }

  @Test
  void everyKindOfDifferenceNamesItsBlock() {
    Counter used = new Counter();
    decide(used, it -> it, () -> submitted == 3);
    // snippet:application
    ChainReport replayed = Replay.of(source).run(_ -> new Counter());
    // end:application
    assertTrue(replayed.first() == 1 && replayed.last() >= latest.value());
    refused(NodeException.class, "needs a new, empty state", used);
    Counter rejecting =
        new Counter() {
          @Override
          public CompletionStage<Verdict> validate(ProposedBlock block) {
            return block.block().height().equals(latest)
                ? CompletableFuture.completedStage(Verdict.reject("new rule"))
                : super.validate(block);
          }
        };
    assertEquals(latest, refused(DivergenceException.class, "new rule", rejecting).height());
    Counter forgetful =
        new Counter() {
          @Override
          public synchronized CompletionStage<Void> onDecide(DecidedBlock block) {
            return CompletableFuture.completedStage(null);
          }
        };
    refused(DivergenceException.class, "but this code computes", forgetful);
    Counter failing =
        new Counter() {
          @Override
          public synchronized CompletionStage<Void> onDecide(DecidedBlock block) {
            throw new AssertionError("bug");
          }
        };
    refused(
        NodeException.class,
        "onDecide has failed at height 1: java.lang.AssertionError: bug",
        failing);
    Counter otherCommitment =
        new Counter() {
          @Override
          public Hash commit(Payload payload) {
            return new CanonicalWriter(8).raw(payload.encoded()).sha256();
          }
        };
    refused(DivergenceException.class, "another commitment to its payload", otherCommitment);
  }

  @Test
  void aFailingPreparationDoesNotEndTheReplay() {
    decide(new Counter(), it -> it, () -> submitted == 3);
    Runnable failing =
        () -> {
          throw new IllegalStateException("no cache");
        };
    Screening screening =
        new Screening() {
          @Override
          public List<Transaction> admitted(List<Transaction> forwarded) {
            return forwarded;
          }

          @Override
          public List<Runnable> prepare(Payload payload) {
            return List.of(failing, failing);
          }
        };
    Counter screened =
        new Counter() {
          @Override
          public Optional<Screening> screening() {
            return Optional.of(screening);
          }
        };

    Replay.of(source).run(_ -> screened);

    assertEquals(3, screened.count);
  }

  @Test
  @Tag("slow")
  void aSnapshotIsRestoredWithoutTheMembersData() {
    decide(
        new Counter(),
        it -> it.with(Members.create()).options(o -> o.withSnapshotEvery(20).withRetainedBlocks(5)),
        () -> submitted > 0 && ChainTools.of(home).check(_ -> {}).first() > 1);
    Counter counter = new Counter();
    assertTrue(Replay.of(source).members(Members.create()).run(_ -> counter).first() > 20);
    assertEquals(submitted, counter.count);
    refused(NodeException.class, "has no snapshot that the application can restore", new Log());
  }

  @Test
  void aDispersedChainDeliversHeadersAndPayloads() {
    decide(
        new Log(),
        it -> it.genesis(genesis().withAvailability(Availability.committee(1))),
        () -> submitted == 3);
    Log log = new Log();
    Replay.of(source).run(_ -> log);
    assertEquals(3, log.count);
    refused(NodeException.class, "needs a DispersedApplication", new Counter());
  }
}
