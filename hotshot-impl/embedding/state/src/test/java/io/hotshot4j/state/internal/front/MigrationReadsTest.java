package io.hotshot4j.state.internal.front;

import static io.hotshot4j.state.internal.app.Driver.EXPIRY;
import static io.hotshot4j.state.internal.app.Driver.GENESIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.StateProof;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.internal.exec.MemberUpgradeOrSkipConsent;
import io.hotshot4j.state.internal.wire.SignedRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** No read sees a half-migrated state, in virtual time. */
class MigrationReadsTest {
  private final Driver node = new Driver(0);
  private final ManualNode engine = new ManualNode();
  private final ConsistentReads reads =
      RequestFrontend.start(
              new FrontendContext<>(
                  GENESIS,
                  Driver.signer(0),
                  node.application,
                  engine,
                  engine,
                  Duration.ofMillis(EXPIRY),
                  PoolLimits.defaults()))
          .reads();

  private static Transaction[] approvals(Driver of) {
    long sequence = MemberUpgradeOrSkipConsent.APPROVED.sequence(of.application.regime());
    return IntStream.range(0, 3).mapToObj(i -> barrier(i, sequence)).toArray(Transaction[]::new);
  }

  private static Transaction barrier(int member, long sequence) {
    return SignedRequest.sign(
            GENESIS.domain(),
            Driver.signer(member),
            sequence,
            MemberUpgradeOrSkipConsent.expiry(0),
            List.of())
        .toCompletableFuture()
        .join()
        .encoded();
  }

  /** Returns a read that was admitted before the migration, and has not run yet. */
  private CompletableFuture<Long> readAndBeginMigration() {
    var read = reads.atLeast(BlockHeight.GENESIS, state -> state.getLong("migrated"));
    node.machine.version = 2;
    while (!node.application.regime().isMigrating()) {
      node.next(approvals(node));
    }
    return read;
  }

  @Test
  void aReadWaitsForTheBlocksThatAStartReplays() {
    node.application.onStart(new BlockHeight(2));
    var read = reads.atLeast(BlockHeight.GENESIS, state -> state.height().value());
    for (int i = 0; i < 2; i++) {
      node.next();
      engine.advance(1_000);
    }
    assertEquals(2, read.getNow(0L));
  }

  @Test
  void aReadWaitsForTheEnd() {
    var read = readAndBeginMigration();
    while (node.application.regime().isMigrating()) {
      engine.advance(1_000);
      assertFalse(read.isDone());
      node.next();
    }
    engine.advance(0);
    assertEquals(3, read.getNow(0L));
  }

  private static Driver migratedNode() {
    Driver newer = new Driver(1);
    newer.machine.version = 2;
    while (newer.application.regime().machineVersion() < 2
        || newer.application.regime().isMigrating()) {
      newer.next(newer.application.regime().isMigrating() ? new Transaction[0] : approvals(newer));
    }
    return newer;
  }

  @Test
  void aSnapshotOfALaterVersionIsNotRead() {
    node.restore(migratedNode());
    var read = reads.atLeast(BlockHeight.GENESIS, _ -> 0);
    engine.advance(0);
    Driver.failure(read, "version 2");
  }

  @Test
  void norIsItReadIfTheBackendFailsRightAfterTheSwitch() {
    node.backend.afterWrite =
        () ->
            node.backend.onRead =
                () -> {
                  throw new HotShotException("connection lost");
                };
    Driver.failure(node.restore(migratedNode()), "connection lost");
    node.backend.onRead = () -> {};
    var read = reads.atLeast(BlockHeight.GENESIS, _ -> 0);
    engine.advance(0);
    Driver.failure(read, "version 2");
  }

  @Test
  void aProofWaitsForTheEndAndAnExactHeightFails() throws Exception {
    var _ = readAndBeginMigration();
    Bytes key = Bytes.ofUtf8("migrated");
    BlockHeight height = node.tip.height();
    var latest = reads.proveAtLeast(height, key, Epoch.FIRST);
    var exact = List.of(reads.proveAt(height, key, Epoch.FIRST), reads.at(height, _ -> 0));
    engine.advance(0);
    exact.forEach(answer -> Driver.failure(answer, "half migrated"));
    while (node.application.regime().isMigrating()) {
      assertFalse(latest.isDone());
      node.next();
      engine.advance(0);
    }
    assertTrue(latest.isDone());
    StateProof proof = latest.join().state();
    assertEquals(3, proof.verify(node.tip.header(), key).orElseThrow().toLong());
    assertEquals(2, proof.machineVersion(node.tip.header()));
  }

  @Test
  void aProofOfTheInitialStateWaitsForABlock() {
    var proof = reads.proveAtLeast(BlockHeight.GENESIS, Bytes.ofUtf8("initial"), Epoch.FIRST);
    node.next(engine.sent());
    engine.advance(0);
    assertTrue(proof.isDone());
    assertEquals(node.tip, proof.join().block());
  }

  @Test
  void theWaitHasTheNormalTimeLimit() {
    var read = readAndBeginMigration();
    engine.advance(EXPIRY / 2);
    node.next();
    engine.advance(EXPIRY / 2 - 1);
    assertFalse(read.isDone());
    engine.advance(1);
    assertTrue(read.isDone());
    Driver.failure(read, "being migrated");
  }
}
