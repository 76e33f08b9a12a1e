package io.hotshot4j.query.internal.db;

import static io.hotshot4j.query.SampleChain.GENESIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.query.internal.app.BlockArchive;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class BacklogTest {
  private final SampleChain chain = new SampleChain();
  private final List<DecidedBlock> decided = new ArrayList<>();
  private final SlowArchive archive = new SlowArchive();
  private final Backlog backlog = new Backlog(archive);

  /** Takes one block at a time, and as long as it likes. */
  private static final class SlowArchive implements BlockArchive {
    final List<Long> begun = new ArrayList<>();
    CompletableFuture<Void> current = new CompletableFuture<>();

    void finish() {
      CompletableFuture<Void> done = current;
      current = new CompletableFuture<>();
      done.complete(null);
    }

    @Override
    public long height() {
      return 0;
    }

    @Override
    public BlockTree treeBelow(long height) {
      return BlockTree.EMPTY;
    }

    @Override
    public List<Long> missingPayloads(int most) {
      return List.of();
    }

    @Override
    public CompletionStage<Void> add(DecidedBlock block) {
      begun.add(block.height().value());
      return current;
    }

    @Override
    public CompletionStage<Void> addHeader(Block block, CommitProof proof) {
      return current;
    }

    @Override
    public CompletionStage<Void> addPayload(long height, Payload payload) {
      return current;
    }
  }

  private CompletableFuture<Void> decide() {
    decided.add(chain.next());
    return backlog.add(decided.get(decided.size() - 1)).toCompletableFuture();
  }

  private Optional<DecidedBlock> log(long height) {
    return height <= decided.size() ? Optional.of(decided.get((int) height - 1)) : Optional.empty();
  }

  @Test
  void theArchiveIsWaitedForWhileThereIsNoLog() {
    assertEquals(GENESIS, chain.genesis());
    CompletableFuture<Void> first = decide();
    assertFalse(first.isDone());
    archive.finish();
    assertTrue(first.isDone());
  }

  @Test
  void theChainGoesOnAndNoBlockIsLeftOut() {
    backlog.readFrom(this::log);
    for (int i = 0; i < 5; i++) {
      assertTrue(decide().isDone());
    }
    assertEquals(List.of(1L), archive.begun);
    for (int i = 0; i < 5; i++) {
      archive.finish();
    }
    assertEquals(List.of(1L, 2L, 3L, 4L, 5L), archive.begun);
    decide();
    assertEquals(6, archive.begun.size());
  }

  @Test
  void aFailureForGoodStopsTheNextBlock() {
    backlog.readFrom(this::log);
    assertFalse(decide().isCompletedExceptionally());
    archive.current.completeExceptionally(new QueryException("another block is there"));
    assertTrue(decide().isCompletedExceptionally());
    assertEquals(1, archive.begun.size());
  }
}
