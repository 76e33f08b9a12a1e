package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import io.hotshot4j.runtime.internal.snapshot.InMemorySnapshotManager;
import io.hotshot4j.runtime.internal.snapshot.SnapshotManager;
import io.hotshot4j.storage.MemoryStorage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When snapshots are taken, what is handed out of them and for how long. */
class SnapshotsTest {
  private static final long MINUTE = 60_000_000_000L;
  private static final int LENGTH = 60;
  private static final int CHUNK = 256 * 1024;

  private final List<KeyPair> keys =
      IntStream.range(0, 4).mapToObj(Ed25519::insecureKeyPair).toList();
  private final Genesis genesis = Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(keys)));
  private final History history = new History(genesis, keys, 3, LENGTH, "true");
  private final MemoryStorage storage = MemoryStorage.create(0);
  private final List<String> troubles = new ArrayList<>();
  private Tally tally = new Tally();
  private long now = 5;

  @BeforeEach
  void fill() throws IOException {
    history.writeTo(storage, 0, LENGTH);
    storage.recover();
  }

  private SnapshotManager snapshots(NodeOptions options) {
    return new InMemorySnapshotManager(
        storage, tally, options, CHUNK, new Inline(), new Inline(), () -> now, troubles::add);
  }

  private SnapshotManager everyTen() {
    return snapshots(NodeOptions.defaults().withSnapshotEvery(10));
  }

  private BlockLogReader log() {
    return new BlockLogReader(storage, history.block(LENGTH));
  }

  /** The application has applied these heights, the last one as decided as the others. */
  private void apply(SnapshotManager snapshots, int from, int to, int decided) {
    for (int height = from; height <= to; height++) {
      DecidedBlock block =
          new DecidedBlock(history.block(height), payload(height), history.proof(height));
      BlockHeight last = new BlockHeight(Math.max(height, decided));
      assertTrue(snapshots.onApplied(block, last).toCompletableFuture().isDone());
    }
  }

  private Payload payload(int height) {
    try {
      return Payload.decode(history.payload(height), 1);
    } catch (DecodeException e) {
      throw new AssertionError(e);
    }
  }

  /** How long it is handed out: a minute, and two seconds for each MiB. */
  private static long held(SnapshotResponse response) {
    return MINUTE + response.offer().orElseThrow().length() * 2 * (MINUTE / 60) / (1 << 20);
  }

  private static long offered(SnapshotResponse response) {
    return response.offer().map(offer -> offer.block().height().value()).orElse(-1L);
  }

  @Test
  void oneIsTakenEverySoManyBlocks() {
    SnapshotManager snapshots = everyTen();
    apply(snapshots, 1, 9, 0);
    assertEquals(0, snapshots.neededFrom());
    assertEquals(SnapshotResponse.NONE, snapshots.answer(SnapshotRequest.OFFER, log()));
    apply(snapshots, 10, 35, 0);
    assertEquals(3, tally.snapshots.get());
    assertEquals(30, snapshots.neededFrom());
    assertEquals(30, offered(snapshots.answer(SnapshotRequest.OFFER, log())));
    assertEquals(30, snapshots.load().orElseThrow().block().height().value());
  }

  @Test
  void noneIsTakenThatTheNextReplacesAtOnce() {
    SnapshotManager snapshots = everyTen();
    apply(snapshots, 1, 35, 35);
    assertEquals(1, tally.snapshots.get());
    assertEquals(30, snapshots.neededFrom());
  }

  private SnapshotWithBlockRecord ofAnother(int height) {
    return SnapshotWithBlockRecord.of(
        history.block(height),
        history.proof(height),
        history.payload(height),
        Bytes.ofUtf8("whatever"));
  }

  /** A disk may be slow, and without the later one the next start could not go on. */
  @Test
  void anOwnOneThatIsWrittenLateDoesNotReplaceALaterOneOfAnother() throws IOException {
    List<Runnable> writes = new ArrayList<>();
    Lane disk =
        new Inline() {
          @Override
          public void execute(Runnable task) {
            writes.add(task);
          }
        };
    NodeOptions options = NodeOptions.defaults().withSnapshotEvery(10);
    SnapshotManager snapshots =
        new InMemorySnapshotManager(
            storage, tally, options, CHUNK, new Inline(), disk, () -> now, troubles::add);
    apply(snapshots, 1, 10, 0);
    snapshots.replaceBy(ofAnother(40));
    writes.forEach(Runnable::run);
    assertEquals(40, snapshots.load().orElseThrow().block().height().value());
    snapshots.onBegun(new BlockHeight(40));
    apply(snapshots, 41, 41, 0);
    assertEquals(2, writes.size());
    writes.get(1).run();
    assertEquals(41, snapshots.load().orElseThrow().block().height().value(), "it was due at 20");
  }

  /** After a crash the application would be ahead of a storage that knows nothing of it. */
  @Test
  void aStorageThatKeepsNoSnapshotsTakesNoneOfAnother() {
    ForwardingStorage forgetful =
        new ForwardingStorage(storage) {
          @Override
          public void keepSnapshot(Bytes snapshot) {}
        };
    SnapshotManager snapshots =
        new InMemorySnapshotManager(
            forgetful,
            tally,
            NodeOptions.defaults(),
            CHUNK,
            new Inline(),
            new Inline(),
            () -> now,
            troubles::add);
    IOException refusal = assertThrows(IOException.class, () -> snapshots.replaceBy(ofAnother(40)));
    assertTrue(String.valueOf(refusal.getMessage()).contains("does not keep snapshots"));
  }

  /** Somebody asks while the application looks at one of another member, which it then refuses. */
  @Test
  void whatTheApplicationRefusesIsNotHandedOut() throws IOException {
    SnapshotManager snapshots = everyTen();
    apply(snapshots, 1, 15, 0);
    Optional<SnapshotWithBlockRecord> own = snapshots.replaceBy(ofAnother(40));
    BlockLogReader below = new BlockLogReader(MemoryStorage.create(), history.block(15));
    assertEquals(SnapshotResponse.NONE, snapshots.answer(SnapshotRequest.OFFER, below));
    snapshots.putBack(own);
    assertEquals(10, snapshots.neededFrom());
    assertEquals(10, offered(snapshots.answer(SnapshotRequest.OFFER, log())));
  }

  @Test
  void withoutSnapshotsEveryBlockIsNeeded() {
    SnapshotManager snapshots = snapshots(NodeOptions.defaults());
    apply(snapshots, 1, 35, 0);
    assertEquals(0, tally.snapshots.get());
    assertEquals(0, snapshots.neededFrom());
  }

  @Test
  void whatCannotBeTakenIsReportedAndTheNextOneIsTried() {
    SnapshotManager small =
        snapshots(NodeOptions.defaults().withSnapshotEvery(10).withMaxSnapshotBytes(9));
    apply(small, 1, 12, 0);
    assertEquals(1, troubles.size());
    assertTrue(troubles.get(0).contains("at most 9 are allowed"), troubles.get(0));
    assertEquals(0, small.neededFrom());

    tally =
        new Tally() {
          @Override
          public CompletionStage<Bytes> snapshot(DecidedBlock at) {
            return at.height().value() == 20
                ? CompletableFuture.failedStage(new IOException("no room"))
                : super.snapshot(at);
          }
        };
    SnapshotManager failing = everyTen();
    apply(failing, 11, 29, 0);
    assertTrue(troubles.get(1).contains("cannot take a snapshot at height 20"), troubles.get(1));
    assertEquals(21, failing.neededFrom());
    apply(failing, 30, 30, 0);
    assertEquals(30, failing.neededFrom());
  }

  /** Returns the heights at which an application is asked, if it fails below a height. */
  private List<Long> attemptsOfFailing(long until, LongFunction<Block> blocks) {
    List<Long> asked = new ArrayList<>();
    tally =
        new Tally() {
          @Override
          public CompletionStage<Bytes> snapshot(DecidedBlock at) {
            asked.add(at.height().value());
            return at.height().value() < until
                ? CompletableFuture.failedStage(new IOException("not now"))
                : super.snapshot(at);
          }
        };
    SnapshotManager snapshots = snapshots(NodeOptions.defaults().withSnapshotEvery(20));
    for (long height = 1; height <= LENGTH; height++) {
      Block block = blocks.apply(height);
      CommitProof real = history.proof((int) height);
      var proof = new CommitProof(List.of(block.leaf()), real.child(), real.childQc());
      snapshots.onApplied(new DecidedBlock(block, Payload.EMPTY, proof), block.height());
    }
    return asked;
  }

  @Test
  void anApplicationThatKeepsFailingIsAskedEverMoreRarelyInEachInterval() {
    assertEquals(
        List.of(20L, 21L, 23L, 27L, 35L, 40L, 41L, 43L, 60L),
        attemptsOfFailing(42, height -> history.block((int) height)));
  }

  @Test
  void aFailureAtAFallbackBlockIsFollowedByAnAttemptAtTheNextBlock() {
    LongFunction<Block> fallbacks =
        height -> {
          Block real = history.block((int) height);
          var empty = new BlockHeader(Hash.ZERO, 0, 0, Hash.ZERO, height, Hash.ZERO, Bytes.EMPTY);
          Leaf leaf = real.leaf();
          return new Block(
              new Leaf(leaf.view(), leaf.epoch(), leaf.height(), leaf.parent(), empty.commitment()),
              empty);
        };
    assertEquals(List.of(20L, 21L, 22L, 23L, 24L, 40L, 60L), attemptsOfFailing(24, fallbacks));
    assertEquals(
        List.of(
            "cannot take a snapshot at height 20: not now. The node tries again at a later block;"
                + " if this repeats, check the application and the free disk space"),
        troubles);
  }

  /**
   * A member has a minute for one snapshot, and as long again for the blocks above it. Others get
   * less in a second, so they have longer.
   */
  @Test
  void whatSomebodyFetchesStaysUntilItCanBeThere() {
    SnapshotManager snapshots = everyTen();
    apply(snapshots, 1, 10, 0);
    SnapshotResponse first = snapshots.answer(SnapshotRequest.OFFER, log());
    Hash hash = first.offer().orElseThrow().hash();
    apply(snapshots, 11, 20, 0);
    now += held(first) - 1;
    SnapshotResponse last = snapshots.answer(new SnapshotRequest(hash, 2), log());
    assertEquals(2, last.chunk());
    assertEquals(first.offer().orElseThrow().length() - 2 * CHUNK, last.bytes().length());
    now += 1;
    assertEquals(20, offered(snapshots.answer(new SnapshotRequest(hash, 2), log())));
    assertEquals(10, snapshots.neededFrom(), "whoever got the first one has yet to restore it");
  }

  /** A peer that never finishes must not keep the snapshot and the blocks above it for ever. */
  @Test
  void aSlowDownloadExtendsTheHoldUpToALimit() {
    SnapshotManager snapshots = everyTen();
    apply(snapshots, 1, 10, 0);
    SnapshotResponse first = snapshots.answer(SnapshotRequest.OFFER, log());
    SnapshotRequest chunk = new SnapshotRequest(first.offer().orElseThrow().hash(), 1);
    long limit = now + MINUTE + first.offer().orElseThrow().length() * (MINUTE / 60) / (64 << 10);
    apply(snapshots, 11, 20, 0);
    now += held(first) - 1;
    assertEquals(10, offered(snapshots.answer(chunk, log())));
    now = limit - 1;
    assertEquals(10, offered(snapshots.answer(chunk, log())));
    now = limit;
    assertEquals(20, offered(snapshots.answer(chunk, log())));
  }

  @Test
  void theBlocksAboveWhatSomebodyFetchesAreNeeded() {
    SnapshotManager snapshots = everyTen();
    apply(snapshots, 1, 10, 0);
    snapshots.answer(SnapshotRequest.OFFER, log());
    apply(snapshots, 11, 20, 0);
    now += 2 * MINUTE - 1;
    assertEquals(10, snapshots.neededFrom());
    now += 1;
    assertEquals(20, snapshots.neededFrom());
  }

  /** Whoever got the last chunk of one still restores it when there is a newer one. */
  @Test
  void theyAreNeededAlsoOnceThereIsANewerOne() {
    SnapshotManager snapshots = everyTen();
    apply(snapshots, 1, 10, 0);
    now += held(snapshots.answer(SnapshotRequest.OFFER, log())) - 1;
    snapshots.answer(SnapshotRequest.OFFER, log());
    now += 1;
    apply(snapshots, 11, 20, 0);
    assertEquals(20, offered(snapshots.answer(SnapshotRequest.OFFER, log())));
    now += 2 * MINUTE - 2;
    assertEquals(10, snapshots.neededFrom());
    now += 1;
    assertEquals(20, snapshots.neededFrom());
  }

  @Test
  void aChunkThatThereIsNotIsAnsweredWithTheOffer() {
    SnapshotManager snapshots = everyTen();
    apply(snapshots, 1, 10, 0);
    Hash hash = snapshots.answer(SnapshotRequest.OFFER, log()).offer().orElseThrow().hash();
    for (int chunk : new int[] {3, 1 << 14, Integer.MAX_VALUE}) {
      SnapshotResponse response = snapshots.answer(new SnapshotRequest(hash, chunk), log());
      assertEquals(10, offered(response));
      assertEquals(Bytes.EMPTY, response.bytes());
    }
  }

  @Test
  void aRestoreMakesAPendingSnapshotObsolete() {
    CompletableFuture<Bytes> late = new CompletableFuture<>();
    tally =
        new Tally() {
          @Override
          public CompletionStage<Bytes> snapshot(DecidedBlock at) {
            return at.height().value() == 10 ? late : super.snapshot(at);
          }
        };
    SnapshotManager snapshots = everyTen();
    snapshots.onApplied(
        new DecidedBlock(history.block(10), Payload.EMPTY, history.proof(10)), new BlockHeight(10));
    apply(snapshots, 11, 20, 0);
    assertEquals(Optional.empty(), snapshots.load());
    snapshots.onBegun(new BlockHeight(29));
    apply(snapshots, 30, 30, 0);
    late.complete(Bytes.EMPTY);
    assertEquals(history.block(30), snapshots.load().orElseThrow().block());
  }

  @Test
  void aSnapshotWithoutTheBlocksAboveItIsNotOffered() {
    SnapshotManager snapshots = everyTen();
    apply(snapshots, 1, 10, 0);
    storage.prune(history.block(11).view(), new BlockHeight(11));
    assertEquals(SnapshotResponse.NONE, snapshots.answer(SnapshotRequest.OFFER, log()));
  }

  private ConsensusStorage failingOnce(AtomicBoolean fails) {
    return new ForwardingStorage(storage) {
      @Override
      public Optional<Bytes> snapshot() throws IOException {
        if (fails.getAndSet(false)) {
          throw new IOException("Input/output error");
        }
        return super.snapshot();
      }
    };
  }

  private SnapshotManager everyTenOn(ConsensusStorage disk) {
    NodeOptions options = NodeOptions.defaults().withSnapshotEvery(10);
    return new InMemorySnapshotManager(
        disk, tally, options, CHUNK, new Inline(), new Inline(), () -> now, troubles::add);
  }

  @Test
  void aSnapshotIsOfferedAgainAfterAReadErrorAlthoughNoBlockIsDecided() {
    AtomicBoolean fails = new AtomicBoolean();
    SnapshotManager snapshots = everyTenOn(failingOnce(fails));
    apply(snapshots, 1, 10, 0);
    fails.set(true);

    assertEquals(-1, offered(snapshots.answer(SnapshotRequest.OFFER, log())));
    assertEquals(-1, offered(snapshots.answer(SnapshotRequest.OFFER, log())));
    now += MINUTE;
    assertEquals(10, offered(snapshots.answer(SnapshotRequest.OFFER, log())));
  }

  /** Has a commitment for each snapshot, and takes incomplete ones at some heights. */
  private static final class Checking extends Tally {
    private final LongPredicate isIncomplete;

    Checking(LongPredicate isIncomplete) {
      this.isIncomplete = isIncomplete;
    }

    @Override
    public CompletionStage<Bytes> snapshot(DecidedBlock at) {
      Hash state =
          isIncomplete.test(at.height().value())
              ? Sha256.hash(Bytes.EMPTY)
              : at.block().header().stateCommitment();
      return CompletableFuture.completedStage(Bytes.wrap(state.toByteArray()));
    }

    @Override
    public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) throws DecodeException {
      return Optional.of(new CanonicalReader(snapshot).hash());
    }
  }

  @Test
  void anInvalidOwnSnapshotIsReportedAndDoesNotReplaceTheLastGoodOne() {
    tally = new Checking(height -> height > 10 && height < 30);
    SnapshotManager snapshots = everyTen();
    apply(snapshots, 1, 29, 0);

    assertEquals(10, snapshots.neededFrom());
    assertEquals(history.block(10), snapshots.load().orElseThrow().block());
    assertEquals(10, offered(snapshots.answer(SnapshotRequest.OFFER, log())));
    assertTrue(
        troubles.get(0).contains("at height 20: its state does not match"), troubles::toString);

    apply(snapshots, 30, 30, 0);
    assertEquals(history.block(30), snapshots.load().orElseThrow().block());
  }

  @Test
  void aSnapshotWithoutACommitmentIsNeitherStoredNorPrunedBelow() {
    tally =
        new Tally() {
          @Override
          public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) {
            return Optional.empty();
          }
        };
    SnapshotManager snapshots = everyTen();
    apply(snapshots, 1, 30, 0);
    assertEquals(0, snapshots.neededFrom());
    assertEquals(Optional.empty(), snapshots.load());
    assertTrue(troubles.get(0).contains("returned no commitment"), troubles::toString);
  }

  /** An application without the check has stored it. Its first read after the start may fail. */
  @ParameterizedTest
  @CsvSource({"true, false", "true, true", "false, false"})
  void aStoredSnapshotIsCheckedBeforeItIsOfferedOrPrunedBelow(boolean isInvalid, boolean readFails)
      throws IOException {
    Hash state =
        isInvalid ? Sha256.hash(Bytes.EMPTY) : history.block(10).header().stateCommitment();
    storage.keepSnapshot(
        SnapshotWithBlockRecord.of(
                history.block(10),
                history.proof(10),
                history.payload(10),
                Bytes.wrap(state.toByteArray()))
            .encoded());
    AtomicBoolean fails = new AtomicBoolean(readFails);
    tally = new Checking(_ -> false);
    SnapshotManager snapshots = everyTenOn(failingOnce(fails));
    snapshots.load();
    snapshots.start(new BlockHeight(12));
    now += MINUTE;

    assertEquals(isInvalid ? -1 : 10, offered(snapshots.answer(SnapshotRequest.OFFER, log())));
    assertEquals(isInvalid ? 0 : 10, snapshots.neededFrom());
    assertEquals(isInvalid, troubles.stream().anyMatch(it -> it.contains("10 is invalid")));
    assertTrue(storage.snapshot().isPresent(), "corrected code may be able to read it");

    apply(snapshots, 13, 13, 0);
    assertEquals(isInvalid ? 13 : 10, snapshots.neededFrom());
  }

  @Test
  void nothingIsPrunedWhileADeferredCheckRuns() throws IOException {
    storage.keepSnapshot(ofAnother(10).encoded());
    List<SnapshotManager> manager = new ArrayList<>();
    List<Long> needed = new ArrayList<>();
    tally =
        new Tally() {
          @Override
          public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) {
            needed.add(manager.getFirst().neededFrom());
            return Optional.of(at.header().stateCommitment());
          }
        };
    SnapshotManager snapshots = everyTenOn(failingOnce(new AtomicBoolean(true)));
    manager.add(snapshots);
    snapshots.load();
    snapshots.start(new BlockHeight(12));
    snapshots.load();

    assertEquals(List.of(0L), needed);
    assertEquals(10, snapshots.neededFrom());
  }

  private static class Inline implements Lane {
    @Override
    public void execute(Runnable task) {
      task.run();
    }

    @Override
    public int size() {
      return 0;
    }

    @Override
    public void close() {}
  }
}
