package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.runtimesim.node.Preparation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The host asks a running node for a snapshot. */
class RequestedSnapshotTest {
  private final QuietNetwork network = new QuietNetwork(1, 4, 4, Availability.ALL, 3);
  private final List<Long> taken = new ArrayList<>();
  private CompletableFuture<Bytes> content = CompletableFuture.completedFuture(Bytes.EMPTY);
  private long allowedFrom;

  private final class Ledger extends QuietNetwork.Ledger implements SnapshotApplication {
    Ledger() {
      network.super();
    }

    @Override
    public boolean canSnapshot(Block at) {
      return at.height().value() >= allowedFrom;
    }

    @Override
    public CompletionStage<Bytes> snapshot(DecidedBlock at) {
      assertEquals(blocks.lastKey(), at.height().value());
      taken.add(at.height().value());
      return content;
    }

    @Override
    public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) {
      return Optional.of(at.header().stateCommitment());
    }

    @Override
    public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
      blocks.put(at.height().value(), at);
      return CompletableFuture.completedStage(at.header().stateCommitment());
    }
  }

  @AfterEach
  void close() {
    network.close();
  }

  private void start() {
    for (int i = 0; i < 4; i++) {
      network.machine(i).ledger = new Ledger();
    }
    network.start(0, 1, 2, 3);
    network.decide(0);
  }

  private CompletableFuture<BlockHeight> request() {
    return network.node(0).takeSnapshot().toCompletableFuture();
  }

  private long await(CompletableFuture<BlockHeight> request) {
    network.require("the answer", request::isDone);
    return request.join().value();
  }

  private void assertFails(String why, CompletableFuture<BlockHeight> request) {
    String failure = assertThrows(CompletionException.class, () -> await(request)).toString();
    assertTrue(failure.contains(why), failure);
  }

  @ParameterizedTest(name = "interval {0}")
  @ValueSource(longs = {0, 1000, NodeOptions.AUTOMATIC})
  void anEmptyMemberStartsFromItWhateverTheInterval(long every) {
    network.options = network.options.withSnapshotEvery(every);
    start();
    long height = await(request());
    network.decide(0);
    network.machine(3).wipe();
    network.machine(3).ledger = new Ledger();
    network.preparation = Preparation.NONE;
    network.start(3);
    network.decide(3);
    assertEquals(height, network.machine(3).ledger.blocks.firstKey());
    assertEquals(List.of(height), taken);
  }

  @Test
  void aHaltedNetworkNeedsNoBlockAndOnlyOneSnapshot() {
    start();
    network.kill(2, 3);
    network.run(Duration.ofSeconds(10));
    long last = network.node(0).status().decidedHeight().value();
    assertEquals(last, await(request()));
    assertEquals(last, await(request()));
    assertEquals(List.of(last), taken);
  }

  @Test
  void blocksAreRequestedUntilTheApplicationAllowsIt() {
    start();
    allowedFrom = network.node(0).status().decidedHeight().value() + 20;
    assertTrue(await(request()) >= allowedFrom);
    allowedFrom = Long.MAX_VALUE;
    network.decide(0);
    network.kill(2, 3);
    assertFails("no block that allows", request());
  }

  @Test
  void aFailureIsReturnedAndTheNextRequestTriesAgain() {
    start();
    content = CompletableFuture.failedFuture(new IllegalStateException("no space"));
    assertFails("no space", request());
    content = CompletableFuture.completedFuture(Bytes.EMPTY);
    assertTrue(await(request()) > 0);
  }

  @Test
  void aSlowSnapshotIsAwaitedUntilTheNodeStops() {
    start();
    content = new CompletableFuture<>();
    var request = request();
    network.run(Duration.ofSeconds(70));
    assertFalse(request.isDone());
    network.machine(0).close();
    assertFails("has stopped", request);
  }

  @Test
  void anApplicationWithoutSnapshotsIsRefused() {
    network.start(0, 1, 2, 3);
    assertFails("needs an application", request());
  }
}
