package io.hotshot4j.state.internal.front;

import static io.hotshot4j.state.internal.app.Script.address;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.internal.BridgeAccess;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.internal.app.SimulatedL1Inbox;
import io.hotshot4j.state.internal.app.TestBackend;
import io.hotshot4j.state.internal.bridge.BridgeReads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Proofs and claims in a migration, after a restore and on a node that lags, in virtual time. */
class BridgeReadsTest {
  private static final Genesis GENESIS = Driver.withNewestRules(Driver.GENESIS);

  private final SimulatedL1Inbox inbox =
      new SimulatedL1Inbox(GENESIS, IntStream.range(0, 4).mapToObj(Driver::signer).toList());
  private final Driver node = new Driver(0, new TestBackend(), GENESIS);
  private final ManualNode engine = new ManualNode();
  private final BridgeAccess access =
      new BridgeReads(
          RequestFrontend.start(
                  new FrontendContext<>(
                      GENESIS,
                      Driver.signer(0),
                      node.application,
                      engine,
                      engine,
                      Duration.ofMillis(Driver.EXPIRY),
                      PoolLimits.defaults()))
              ::reads);

  private void withdrawFourTimes(Driver leader) {
    leader.application.l1().follow(inbox);
    Bytes script = Bytes.ofUtf8("pay 1 1; pay 2 1; pay 1 1; pay 1 1");
    inbox.send(index -> new L1Message(index, address(7), 0, 10, script));
    leader.next();
  }

  private <T> T now(CompletableFuture<T> answer) {
    engine.advance(0);
    assertTrue(answer.isDone());
    return answer.join();
  }

  private List<Long> indices(long fromIndex, long count, int limit) {
    return now(access.claims(address(1), fromIndex, count, limit)).stream()
        .map(claim -> claim.withdrawal().index())
        .toList();
  }

  @Test
  void aPageHasOnlyTheRecipientsClaimsBelowTheCount() {
    withdrawFourTimes(node);
    assertEquals(List.of(0L, 2L, 3L), indices(0, 4, 9));
    assertEquals(List.of(0L, 2L), indices(0, 3, 9));
    assertEquals(List.of(2L), indices(1, 4, 1));
    assertEquals(List.of(), indices(0, 0, 9));
    assertEquals(1, now(access.claims(address(2), 0, 2, 9)).getFirst().withdrawal().index());
  }

  @Test
  void aNodeThatLagsSaysSo() {
    withdrawFourTimes(node);
    var answer = access.claims(address(1), 0, 5, 9);
    engine.advance(0);
    Driver.failure(answer, "has 4 of 5 withdrawals");
  }

  @Test
  void aChainWithoutBlocksGetsOneAndProvesAbsence() {
    var latest = access.proveLatest();
    node.next(engine.sent());
    BridgeAccess.Account account = now(latest);
    assertEquals(node.tip, account.block());
    assertEquals(Optional.empty(), account.position());
    assertEquals(0, account.withdrawals());
  }

  @Test
  void aRestoredNodeHasAllClaimsAndProvesTheNextBlock() {
    Driver source = new Driver(1, new TestBackend(), GENESIS);
    withdrawFourTimes(source);
    node.restore(source);
    assertEquals(List.of(0L, 2L), indices(0, 3, 9));
    var latest = access.proveLatest();
    node.next(engine.sent());
    assertEquals(node.tip, now(latest).block());
    assertEquals(4, now(latest).withdrawals());
  }

  @Test
  void aMigrationHoldsProofsBackButNotClaims() {
    withdrawFourTimes(node);
    node.machine.version = 2;
    node.next(node.approvals());
    var latest = access.proveLatest();
    var exact = access.proveAt(node.tip.height());
    assertEquals(List.of(0L, 2L, 3L), indices(0, 4, 9));
    Driver.failure(exact, "half migrated");
    while (node.application.regime().isMigrating()) {
      assertFalse(latest.isDone());
      node.next();
      engine.advance(0);
    }
    assertEquals(node.tip, now(latest).block());
  }
}
