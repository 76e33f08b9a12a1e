package io.hotshot4j.state.internal.app;

import static io.hotshot4j.state.internal.app.Driver.GENESIS;
import static io.hotshot4j.state.internal.app.Driver.failure;
import static io.hotshot4j.state.internal.app.Driver.join;
import static io.hotshot4j.state.internal.app.Driver.mentions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.internal.exec.ExecutedRequest;
import io.hotshot4j.state.internal.trie.SnapshotChunkVerifier;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Restarts, snapshots, and databases that are damaged or belong elsewhere. */
class StoredStateTest {
  private final Driver node = new Driver(0);

  private static Driver restarted(Driver before) {
    Driver after = new Driver(0, before.backend, GENESIS);
    after.tip = before.tip;
    return after;
  }

  /** After some empty blocks, a backend has exactly one record for each node of the trie. */
  static void requireNoGarbage(Driver driver) throws Exception {
    for (int i = 0; i < 20; i++) {
      driver.next();
    }
    SnapshotChunkVerifier reader = new SnapshotChunkVerifier(driver.tip.header().stateCommitment());
    AtomicInteger nodes = new AtomicInteger();
    try (SnapshotChunks chunks = driver.application.decided().openSnapshot()) {
      for (var chunk = chunks.next(); chunk.isPresent(); chunk = chunks.next()) {
        reader.accept(chunk.get(), (_, _) -> nodes.incrementAndGet());
      }
    }
    assertEquals(nodes.get(), driver.backend.records.size());
  }

  @Test
  void aSnapshotIsUnaffectedByLaterBlocksWhoseGarbageSurvivesNoRestart() throws Exception {
    DecidedBlock at = node.next(node.request("add a 1; add b 1"));
    SnapshotChunks chunks = node.application.openSnapshot(at);
    for (int i = 0; i < 20; i++) {
      node.next(node.request("add a 1; clear b"));
    }
    Driver other = new Driver(1);
    join(other.application.restore(at.block(), chunks));
    assertEquals(List.of(1L, 1L), List.of(other.get("a"), other.get("b")));
    Driver after = restarted(node);
    assertEquals(new BlockHeight(21), after.application.onStart(new BlockHeight(25)));
    assertEquals(
        Optional.of(node.tip.header().stateCommitment()),
        after.application.stateCommitmentAtStart());
    requireNoGarbage(after);
    assertEquals(21, after.get("a"));
  }

  @Test
  void aReadKeepsItsVersionAndThenReleasesIt() throws Exception {
    long read =
        node.application
            .decided()
            .read(state -> {
              IntStream.range(0, 5).forEach(_ -> node.next(node.request("add initial 1")));
              return state.getLong("initial");
            });
    assertEquals(7, read);
    requireNoGarbage(node);
  }

  @ParameterizedTest
  @Tag("slow")
  @CsvSource({"0,false", "1,false", "1,true", "2,false", "2,true"})
  void anInterruptedRestoreLeavesTheOldState(int writes, boolean crashes) throws Exception {
    Driver source = new Driver(1);
    node.decide(source.next(source.request("add a 1")));
    DecidedBlock second = source.next(source.request("add a 1"));
    for (int i = 0; i < 9; i++) {
      source.next(source.request("add a 1; fill big" + i + " 1048576"));
    }
    node.backend.writesLeft = writes;
    failure(node.restore(source), "disk full");
    Driver after = crashes ? restarted(node) : node;
    after.decide(second);
    assertEquals(2, after.get("a"));
    join(after.restore(source));
    assertEquals(11, after.get("a"));
    requireNoGarbage(after);
  }

  @Test
  void aSnapshotOfAnotherStateOrAnIncompleteOneIsRefused() throws Exception {
    Driver source = new Driver(1);
    DecidedBlock first = source.next(source.request("add a 1"));
    DecidedBlock second = source.next(source.request("add a 1"));
    failure(
        node.application.restore(first.block(), source.application.openSnapshot(second)),
        "does not match");
    Iterator<Optional<Bytes>> cut =
        List.of(source.application.openSnapshot(second).next(), Optional.<Bytes>empty()).iterator();
    failure(node.application.restore(second.block(), cut::next), "ends early");
    assertEquals(BlockHeight.GENESIS, node.application.decided().height());
  }

  @Test
  void theDatabaseOfAnotherNodeOrChainIsRefusedAndUnchanged() {
    node.next(node.request("add a 1"));
    Optional<Bytes> head = node.backend.head;
    mentions(
        assertThrows(HotShotException.class, () -> new Driver(1, node.backend, GENESIS)),
        "height 1 in the test database",
        "another node");
    mentions(
        assertThrows(
            HotShotException.class, () -> new Driver(0, node.backend, GENESIS.withChainId(1))),
        "height 1",
        "another chain");
    Driver fork = new Driver(1);
    failure(node.application.onDecide(fork.next()), "height 1", "another chain");
    failure(node.application.onDecide(fork.next()), "height 1", "another chain");
    assertEquals(head, node.backend.head);
  }

  @Test
  void aStateThatIsAheadOfTheChainWaitsForIt() {
    List<DecidedBlock> chain =
        List.of(node.next(node.request("add a 1")), node.next(node.request("add a 1")));
    Driver wiped = restarted(node);
    assertEquals(BlockHeight.GENESIS, wiped.application.onStart(BlockHeight.GENESIS));
    assertEquals(Optional.empty(), wiped.application.stateCommitmentAtStart());
    failure(wiped.validate(chain.get(0)), "height 2", "ahead");
    wiped.decide(chain.get(0));
    assertThrows(IOException.class, () -> wiped.application.openSnapshot(chain.get(0)));
    wiped.decide(wiped.accept(chain.get(1)));
    assertEquals(Optional.empty(), wiped.application.doubt());
    wiped.next(node.request("add a 1"));
    assertEquals(3, wiped.get("a"));
  }

  @Test
  void damageToAnyStoredByteIsReportedAndNeverRead() {
    node.next(node.request("add a 1"));
    node.next();
    for (var record : List.copyOf(node.backend.records.entrySet())) {
      Bytes intact = record.getValue();
      for (int i = 0; i < intact.length(); i++) {
        record.setValue(flipped(intact, i));
        failure(new Driver(1).restore(node), "is damaged", "empty one");
      }
      record.setValue(intact);
    }
    Bytes head = node.backend.head.orElseThrow();
    for (int i = 0; i < head.length(); i += 7) {
      node.backend.head = Optional.of(flipped(head, i));
      mentions(assertThrows(HotShotException.class, () -> restarted(node)), "checksum");
    }
  }

  private static Bytes flipped(Bytes bytes, int index) {
    byte[] copy = bytes.toByteArray();
    copy[index] ^= 1;
    return Bytes.wrap(copy);
  }

  @Test
  void validationWaitsWhileTooManyDecidedBlocksAreUnapplied() {
    AtomicLong decided = new AtomicLong();
    node.application.attach(
        new StateApplication.Host<>() {
          @Override
          public BlockHeight decidedHeight() {
            return new BlockHeight(decided.get());
          }

          @Override
          public long nowMillis() {
            return node.millis;
          }

          @Override
          public void onApplied(Block block, List<ExecutedRequest<String>> executed) {}

          @Override
          public void onRestored(Block block) {}
        });
    Driver leader = new Driver(1);
    List<DecidedBlock> undecided =
        Stream.generate(() -> node.accept(leader.next())).limit(20).toList();
    decided.set(StateApplication.MAX_UNAPPLIED + 2);
    CompletionStage<Verdict> verdict = node.validate(leader.next());
    node.decide(undecided.get(0));
    assertFalse(verdict.toCompletableFuture().isDone());
    node.decide(undecided.get(1));
    assertInstanceOf(Verdict.Accepted.class, join(verdict));
  }
}
