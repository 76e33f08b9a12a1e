package io.hotshot4j.runtimesim;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DurableApplication;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.app.SnapshotVerifier;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Counts transactions in memory. Its subclasses keep that state in the other ways that users do.
 */
class PrunedCounter implements Application {
  /** A way to keep the state, and whether it lets a node restart without its first blocks. */
  enum Kind {
    MEMORY(false, _ -> new PrunedCounter()),
    NEEDS_RECENT_BLOCKS(false, _ -> new NeedsRecentBlocks()),
    SNAPSHOTS(true, _ -> new Whole()),
    INCOMPLETE_SNAPSHOTS(false, _ -> new Incomplete()),
    UNCHECKED_SNAPSHOTS(false, _ -> new Unchecked()),
    STREAMED_SNAPSHOTS(true, _ -> new Streamed(0)),
    INCOMPLETE_STREAMED_SNAPSHOTS(false, _ -> new Streamed(1)),
    DURABLE(true, database -> new Durable(database, 1)),
    DURABLE_BUT_LAGGING(true, database -> new Durable(database, 70)),
    DURABLE_BUT_EMPTY(false, database -> new Durable(database, Long.MAX_VALUE)),
    PLAIN_WITH_DATABASE(true, Reporting::new);

    final boolean allowsPruning;
    final Function<Database, PrunedCounter> factory;

    Kind(boolean allowsPruning, Function<Database, PrunedCounter> factory) {
      this.allowsPruning = allowsPruning;
      this.factory = factory;
    }

    boolean hasSnapshots() {
      return name().endsWith("SNAPSHOTS");
    }
  }

  /** The state that survives a restart. */
  static final class Database {
    long height;
    long count;
  }

  long height;
  long count;

  static Hash commitment(long count) {
    return Sha256.hash(Bytes.ofLong(count));
  }

  @Override
  public BlockHeight onStart(BlockHeight lastDecided) {
    return new BlockHeight(height);
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    long before = block.parentState().reference() instanceof Long undecided ? undecided : count;
    long after = before + block.payload().transactions().size();
    return completedStage(Verdict.accept(new StateRef(commitment(after), after)));
  }

  @Override
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    if (block.height().value() > height) {
      count += block.transactions().size();
      height = block.height().value();
    }
    return CompletableFuture.allOf();
  }

  private static final class NeedsRecentBlocks extends PrunedCounter {
    @Override
    public Optional<BlockHeight> oldestNeededBlock() {
      return Optional.of(new BlockHeight(Math.max(0, height - 10)));
    }
  }

  static class Whole extends PrunedCounter implements SnapshotApplication {
    @Override
    public CompletionStage<Bytes> snapshot(DecidedBlock at) {
      return completedStage(Bytes.ofLong(count));
    }

    @Override
    public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) {
      return Optional.of(commitment(snapshot.toLong()));
    }

    @Override
    public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
      if (commitment(snapshot.toLong()).equals(at.header().stateCommitment())) {
        count = snapshot.toLong();
        height = at.height().value();
      }
      return completedStage(commitment(snapshot.toLong()));
    }
  }

  private static class Incomplete extends Whole {
    @Override
    public CompletionStage<Bytes> snapshot(DecidedBlock at) {
      return completedStage(Bytes.ofLong(count - 1));
    }
  }

  private static final class Unchecked extends Incomplete {
    @Override
    public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) {
      return Optional.empty();
    }
  }

  static class Streamed extends PrunedCounter implements StreamingSnapshotApplication {
    private final long omitted;

    Streamed(long omitted) {
      this.omitted = omitted;
    }

    @Override
    public SnapshotChunks openSnapshot(DecidedBlock at) {
      Queue<Bytes> chunks = new ArrayDeque<>(List.of(Bytes.ofLong(count - omitted)));
      return () -> Optional.ofNullable(chunks.poll());
    }

    @Override
    public SnapshotVerifier snapshotVerifier(Hash stateCommitment) {
      return chunk -> {
        if (!Sha256.hash(chunk).equals(stateCommitment)) {
          throw new DecodeException("another count");
        }
        return true;
      };
    }

    @Override
    public CompletionStage<Void> restore(Block at, SnapshotChunks chunks) {
      try {
        count = chunks.next().orElseThrow().toLong();
        height = at.height().value();
        return CompletableFuture.allOf();
      } catch (IOException e) {
        return CompletableFuture.failedStage(e);
      }
    }
  }

  /** Writes its state to a database at every so many blocks. */
  private static class Stored extends PrunedCounter {
    final Database database;
    private final long interval;

    Stored(Database database, long interval) {
      this.database = database;
      this.interval = interval;
      height = database.height;
      count = database.count;
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      CompletionStage<Void> applied = super.onDecide(block);
      if (height % interval == 0) {
        database.height = height;
        database.count = count;
      }
      return applied;
    }
  }

  private static final class Durable extends Stored implements DurableApplication {
    Durable(Database database, long interval) {
      super(database, interval);
    }

    @Override
    public Optional<DurableState> durableState() {
      return Optional.of(database)
          .filter(it -> it.height > 0)
          .map(it -> new DurableState(new BlockHeight(it.height), commitment(it.count)));
    }
  }

  private static final class Reporting extends Stored {
    Reporting(Database database) {
      super(database, 20);
    }

    @Override
    public Optional<BlockHeight> durableHeight() {
      return Optional.of(new BlockHeight(database.height));
    }
  }
}
