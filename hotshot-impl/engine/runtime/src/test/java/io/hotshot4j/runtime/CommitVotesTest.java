package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.types.CommitCertificate;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.storage.MemoryStorage;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Whole nodes in protocol version 2. No idle block comes to help a node that is stuck. */
@Execution(ExecutionMode.CONCURRENT)
class CommitVotesTest {
  private static final int OBSERVER = 4;

  private final TestNetwork network =
      TestNetwork.of(4, genesis -> genesis.withProtocolVersion(2))
          .with(
              TestNetwork.OPTIONS.withTiming(
                  TestNetwork.OPTIONS
                      .timing()
                      .withProposeTimes(Duration.ZERO, Duration.ofHours(1))));

  @AfterEach
  void close() {
    network.close();
  }

  static boolean endsWithCommitCertificate(HotShotNode node) {
    return lastCommitCertificate(node).isPresent();
  }

  private static Optional<CommitCertificate> lastCommitCertificate(HotShotNode node) {
    return node.decided(node.status().decidedHeight())
        .flatMap(block -> block.proof().commitCertificate());
  }

  /** Waits until all nodes have applied the highest certified block, which needs commit votes. */
  private void awaitCommitCertificate() {
    drive(
        "a commit certificate",
        () -> network.nodes.values().stream().allMatch(this::hasAppliedHighestQc));
  }

  /** Requests a block now and then, because commit votes that a node missed are not sent again. */
  private void drive(String what, BooleanSupplier done) {
    AtomicInteger polls = new AtomicInteger();
    Await.until(
        () -> what + network,
        () -> {
          boolean isDone = done.getAsBoolean();
          if (!isDone && polls.incrementAndGet() % 250 == 0) {
            network.node(0).requestBlock();
          }
          return isDone;
        });
  }

  private boolean hasAppliedHighestQc(HotShotNode node) {
    View highest = network.node(0).status().highQcView();
    return lastCommitCertificate(node).filter(last -> last.view().equals(highest)).isPresent()
        && node.status().appliedHeight().equals(node.status().decidedHeight());
  }

  private void decide(int total) {
    network.submit(0, "number " + total, 1);
    network.awaitTransactions(total);
  }

  private void awaitReady(HotShotNode node) {
    Await.until(() -> node.readiness().detail() + network, () -> node.readiness().isReady());
  }

  private void startFounders() {
    network.mark(0, 1, 2, 3).startAll();
  }

  @Test
  @Tag("slow")
  void commitCertificatesFormOnceAQuorumHasTheOptionOn() {
    network.commitVotes = false;
    startFounders();
    decide(1);
    network.nodes.values().forEach(node -> assertFalse(endsWithCommitCertificate(node)));

    network.commitVotes = true;
    for (int member = 1; member < 4; member++) {
      network.stop(member);
      network.start(member);
    }
    decide(2);
    awaitCommitCertificate();
    lastCommitCertificate(network.node(0))
        .ifPresent(last -> assertEquals(SignerSet.of(1, 2, 3), last.signers()));
  }

  @Test
  @Tag("slow")
  void membersAndAnObserverRestartOnAStoredCommitCertificate() {
    startFounders();
    decide(1);
    awaitReady(network.start(OBSERVER));
    awaitCommitCertificate();
    IntStream.rangeClosed(0, OBSERVER).forEach(network::stop);

    IntStream.rangeClosed(0, OBSERVER).forEach(node -> network.start(node, new Ledger()));
    network.nodes.values().forEach(this::awaitReady);
    network.submit(OBSERVER, "after the restart", 1);
    network.awaitTransactions(2);
  }

  @Test
  void aStoredCommitCertificateRevealsARollback() {
    // The commit vote of each running member is needed.
    network.mark(0, 1, 2);
    IntStream.of(0, 1, 2).forEach(network::start);
    decide(1);
    awaitCommitCertificate();
    network.stop(0);

    // The record keeps its last vote, so no stored QC contradicts it.
    SafetyRecord blank = SafetyRecord.initial(network.genesis.quorumCertificate());
    var older =
        new RolledBackStorage(
            Objects.requireNonNull(network.storages.get(0)),
            record ->
                blank.withVote(record.lastVotedView(), record.lastVote().orElseThrow().leaf()));

    String refusal =
        assertThrows(HotShotException.class, () -> network.start(0, new Ledger(), older))
            .toString();
    assertTrue(refusal.contains("commit vote") && refusal.contains("rolled back"), refusal);
  }

  @Test
  @Tag("slow")
  void anObserverJoinsFromASnapshotWithACommitCertificate() {
    network.with(network.options.withSnapshotEvery(1));
    List<Tally> members = IntStream.range(0, 4).mapToObj(this::startTally).toList();
    network.submit(0, "before", 1);
    // The second snapshot begins only when the first is stored.
    drive("snapshots", () -> members.stream().allMatch(each -> each.snapshots.get() > 1));
    awaitCommitCertificate();

    Tally observer = startTally(OBSERVER);
    assertEquals(1, observer.restores.get());
    awaitReady(network.node(OBSERVER));
    network.submit(OBSERVER, "after", 1);
    Await.until(() -> "both transactions, " + observer.state, () -> observer.state.count() == 2);
  }

  private Tally startTally(int index) {
    Tally tally = new Tally();
    network.ledgers.put(index, new Ledger());
    MemoryStorage storage =
        index == OBSERVER ? MemoryStorage.create() : network.marked(index, MemoryStorage.create());
    network.nodes.put(index, network.builder(index).application(tally).storage(storage).start());
    return tally;
  }
}
