package io.hotshot4j.testkit;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.app.SnapshotVerifier;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.testkit.SnapshotApplicationTck.Checkpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/**
 * Checks a {@link StreamingSnapshotApplication}: all cases of {@link SnapshotApplicationTck}, and
 * the rules for chunks and verifiers. {@link ApplicationTck} covers the other rules, so run both
 * kits. The state after 25 transactions should have several chunks, and must fit in the heap many
 * times.
 */
public abstract class StreamingSnapshotApplicationTck extends ApplicationFixture {
  private final Restoring kit = new Restoring();

  /**
   * Returns a new application in its initial state. Each call represents a different node.
   *
   * @throws Exception to fail the test
   */
  protected abstract StreamingSnapshotApplication application() throws Exception;

  /** Returns the full state after the decided blocks, as an immutable value with {@code equals}. */
  protected abstract Object state(Application application);

  /** Returns a transaction that changes the state. They are applied in order, from number 0. */
  protected Transaction transaction(int number) {
    return Transaction.ofUtf8("transaction " + number);
  }

  /**
   * Returns the same node's application after a restart, with only its durable state. By default,
   * no state survives.
   *
   * @throws Exception to fail the test
   */
  protected StreamingSnapshotApplication restarted(Application application) throws Exception {
    return application();
  }

  @Test
  @DisplayName("an open snapshot has the same chunks as another node's, whatever blocks follow")
  void chunksDependOnTheStateAlone() throws Exception {
    List<Checkpoint> chain = kit.chain(SnapshotApplicationTck.PER_BLOCK);
    Application other = kit.behind(chain);
    Checkpoint at = chain.get(SnapshotApplicationTck.BEHIND - 1);
    SnapshotChunks open = JoinedChunks.unwrap(other).openSnapshot(at.decided());
    kit.follow(other, chain.subList(SnapshotApplicationTck.BEHIND, chain.size()));
    assertEquals(at.snapshot(), JoinedChunks.join(open), "the chunks at " + at);
  }

  @Test
  @DisplayName("A5: a verifier accepts only the next chunk, and a rejection does not change it")
  void verifierAcceptsOnlyTheNextChunk() throws Exception {
    Checkpoint at =
        kit.chain(SnapshotApplicationTck.PER_BLOCK).get(SnapshotApplicationTck.OFFERED - 1);
    List<Bytes> chunks = JoinedChunks.split(at.snapshot());
    SnapshotVerifier verifier = application().snapshotVerifier(at.commitment());
    for (int index = 0; index < chunks.size(); index++) {
      Bytes chunk = chunks.get(index);
      for (Bytes wrong : wrong(chunk, chunks)) {
        assertThrows(
            DecodeException.class,
            () -> verifier.accept(wrong),
            "other bytes in place of chunk " + index);
      }
      boolean complete =
          assertDoesNotThrow(() -> verifier.accept(chunk), "chunk " + index + " after wrong ones");
      assertEquals(index == chunks.size() - 1, complete, "whether chunk " + index + " is the last");
    }
  }

  private static List<Bytes> wrong(Bytes chunk, List<Bytes> others) {
    List<Bytes> wrong = new ArrayList<>(others);
    wrong.add(new CanonicalWriter(chunk.length() + 1).raw(chunk).u8(0).toBytes());
    for (int position : new int[] {0, chunk.length() / 2, chunk.length() - 1}) {
      byte[] bytes = chunk.toByteArray();
      bytes[position] ^= 1;
      wrong.add(Bytes.wrap(bytes));
      wrong.add(chunk.slice(0, position));
    }
    wrong.removeIf(each -> each.isEmpty() || each.equals(chunk));
    return wrong;
  }

  @Test
  @DisplayName("A5: a restore that cannot read its last chunk fails and leaves the state unchanged")
  void failedRestoreLeavesTheState() throws Exception {
    List<Checkpoint> chain = kit.chain(SnapshotApplicationTck.PER_BLOCK);
    Checkpoint at = chain.get(SnapshotApplicationTck.OFFERED - 1);
    Application behind = kit.behind(chain);
    Object before = kit.state(behind);
    Queue<Bytes> chunks = new ArrayDeque<>(JoinedChunks.split(at.snapshot()));
    SnapshotChunks failing =
        () -> {
          if (chunks.size() == 1) {
            throw new IOException("the test fails this read");
          }
          return Optional.of(chunks.remove());
        };
    CompletionStage<Boolean> failed =
        CompletableFuture.completedStage(JoinedChunks.unwrap(behind))
            .thenCompose(application -> application.restore(at.block(), failing))
            .handle((_, failure) -> failure != null);
    assertTrue(new Waiting(patience()).result("restore", failed), "restore must fail");
    assertEquals(before, kit.state(behind), "the state after a failed restore");
    kit.follow(behind, chain.subList(SnapshotApplicationTck.BEHIND, chain.size()));
  }

  @Nested
  class Restoring extends SnapshotApplicationTck {
    private final StreamingSnapshotApplicationTck outer = StreamingSnapshotApplicationTck.this;

    @Override
    protected SnapshotApplication application() throws Exception {
      return JoinedChunks.wrap(outer.application());
    }

    @Override
    protected SnapshotApplication restarted(Application application) throws Exception {
      return JoinedChunks.wrap(outer.restarted(JoinedChunks.unwrap(application)));
    }

    @Override
    protected Object state(Application application) {
      return outer.state(JoinedChunks.unwrap(application));
    }

    @Override
    protected Transaction transaction(int number) {
      return outer.transaction(number);
    }

    @Override
    protected Hash initialState() {
      return outer.initialState();
    }

    @Override
    protected boolean submitToOwnPool(Application application, List<Transaction> transactions) {
      return outer.submitToOwnPool(JoinedChunks.unwrap(application), transactions);
    }

    @Override
    protected Duration patience() {
      return outer.patience();
    }
  }
}
