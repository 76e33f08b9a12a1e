package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.internal.app.BlockArchive;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Lets a chain go on while the server of its database is away or slow. Nothing piles up: while one
 * block is being written the later ones are only counted, and read from the node's log when it is
 * their turn. Thread-safe.
 */
public final class Backlog implements BlockArchive {
  private final BlockArchive archive;

  // Guarded by this.
  private @Nullable LongFunction<Optional<DecidedBlock>> log;
  private @Nullable Throwable failure;
  private boolean isWriting;

  /** Height of the last block that was given. */
  private long last;

  /** In front of an archive. Until there is a log every block is waited for. */
  public Backlog(BlockArchive archive) {
    this.archive = archive;
  }

  /** From now on nobody waits for the archive: this has every decided block that it may miss. */
  public synchronized void readFrom(LongFunction<Optional<DecidedBlock>> decided) {
    log = decided;
  }

  /** Fails if an earlier one could not be kept for good. */
  @Override
  public CompletionStage<Void> add(DecidedBlock block) {
    synchronized (this) {
      if (failure != null) {
        return CompletableFuture.failedStage(failure);
      }
      if (log == null) {
        return archive.add(block);
      }
      last = block.height().value();
      if (!isWriting) {
        isWriting = true;
        write(block);
      }
      return CompletableFuture.completedStage(null);
    }
  }

  private void write(DecidedBlock block) {
    archive
        .add(block)
        .whenComplete(
            (done, failed) -> {
              if (failed == null) {
                writeNext(block.height().value() + 1);
              } else {
                stop(failed);
              }
            });
  }

  private synchronized void writeNext(long from) {
    LongFunction<Optional<DecidedBlock>> decided = log;
    try {
      for (long height = from; height <= last && decided != null; height++) {
        Optional<DecidedBlock> next = decided.apply(height);
        if (next.isPresent()) {
          write(next.get());
          return;
        }
        // Unless the archive has begun behind it meanwhile.
        if (height > archive.height()) {
          throw new QueryException(
              "cannot fill the query database: block " + height + " is not in the log");
        }
      }
      isWriting = false;
    } catch (RuntimeException e) {
      stop(e); // The next block is refused with it, unless everything ends anyway.
    }
  }

  private synchronized void stop(Throwable cause) {
    failure = cause;
  }

  @Override
  public long height() {
    return archive.height();
  }

  @Override
  public long resumeFrom(long lastDecided) {
    return archive.resumeFrom(lastDecided);
  }

  @Override
  public void expect(long lastDecided) {
    archive.expect(lastDecided);
  }

  @Override
  public BlockTree treeBelow(long height) {
    return archive.treeBelow(height);
  }

  @Override
  public CompletionStage<Void> begin(Block at, BlockTree below) {
    return archive.begin(at, below);
  }

  @Override
  public List<Long> missingPayloads(int most) {
    return archive.missingPayloads(most);
  }

  @Override
  public CompletionStage<Void> addHeader(Block block, CommitProof proof) {
    return archive.addHeader(block, proof);
  }

  @Override
  public CompletionStage<Void> addPayload(long height, Payload payload) {
    return archive.addPayload(height, payload);
  }
}
