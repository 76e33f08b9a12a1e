package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.RecoveryPlan;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.runtime.internal.record.StartInstructions;
import io.hotshot4j.runtime.internal.record.StartPreparation;
import io.hotshot4j.runtime.internal.record.StoredSafety;
import io.hotshot4j.storage.MemoryStorage;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Each call takes effect once. The storage never reports a new key, like one on a disk. */
class NextStartTest {
  @AutoClose private final TestNetwork network = TestNetwork.of(1);
  private final PublicKey key = network.keys.get(0).publicKey();
  private final ConsensusStorage storage =
      new ForwardingStorage(MemoryStorage.create()) {
        @Override
        public boolean hasNewKey(boolean isFirstJvm) {
          return false;
        }
      };
  private final NextStart next = NextStart.of(() -> storage);

  private HotShotNode start() {
    return network.start(0, new Ledger(), storage);
  }

  /** Starts the node, has it decide a transaction, and stops it. */
  private void run() {
    start();
    int before = network.ledger(0).transactions.size();
    network.submit(0, "after " + before, 1);
    network.awaitTransactions(before + 1);
    network.stop(0);
  }

  private void found() {
    next.markNewKey(key);
    run();
  }

  private StoredSafety stored() throws IOException {
    try (storage) {
      return StartPreparation.read(storage.recover()).orElseThrow();
    }
  }

  private static void assertRefused(String why, Executable call) {
    String message = String.valueOf(assertThrows(HotShotException.class, call).getMessage());
    assertTrue(message.contains(why), message);
  }

  private void assertWaitsForAChain() {
    HotShotNode node = start();
    Await.until(
        () -> node.readiness().detail(),
        () -> node.readiness().detail().contains("NextStart.markNewKey"));
    network.stop(0);
  }

  @Test
  void onlyAMarkedKeyBootstrapsAndOnlyOnce() throws IOException {
    assertWaitsForAChain();
    found();
    StoredSafety after = stored();
    assertEquals(StartInstructions.NONE, after.instructions());
    assertRefused("its member has run", () -> next.markNewKey(key));
    assertEquals(after, stored());
  }

  @Test
  void aMarkForAnotherKeyCountsForNoKey() throws IOException {
    next.markNewKey(network.keys.get(1).publicKey());
    assertWaitsForAChain();
    assertEquals(new StoredSafety(network.genesis.hash(), key, Optional.empty()), stored());
  }

  @Test
  void aKeyCannotBeMarkedAfterARejoin() {
    found();
    next.rejoin();
    assertRefused("so the network exists", () -> next.markNewKey(key));
  }

  @Test
  void anEmptyStorageHasNoRecordToDiscardOrKeep() throws IOException {
    assertRefused("no safety record to discard", next::rejoin);
    assertRefused(
        "no safety record to keep",
        () -> next.confirmIntactStorage(new BlockHeight(1), network.genesis.hash()));
    assertEquals(StoredSafety.EMPTY, stored());
  }

  @Test
  void onlyTheNextStartIsForced() throws IOException {
    found();
    next.forceRejoin(network.genesis, key);
    run();
    StoredSafety forced = stored();
    assertEquals(StartInstructions.NONE.withRejoins(1), forced.instructions());
    assertTrue(forced.record().orElseThrow().floor().value() > 1_000_000);
    run();
    assertEquals(forced.record().orElseThrow().floor(), stored().record().orElseThrow().floor());
  }

  @Test
  void aRejoinThatIsLeftInAStartScriptDiscardsNoLaterRecord() throws IOException {
    found();
    for (int number = 1; number <= 3; number++) {
      NextStart script = number == 1 ? next : next.again(number);
      script.forceRejoin(network.genesis, key);
      run();
      run();
      StoredSafety after = stored();
      String advice = "NextStart.again(" + (number + 1) + ")";
      assertRefused(advice, script::rejoin);
      assertRefused(advice, next::rejoin);
      assertRefused(advice, () -> script.forceRejoin(network.genesis, key));
      assertEquals(after, stored());
    }
  }

  @Test
  void aRejoinThatIsLeftInAStartScriptCancelsNoRecovery() {
    found();
    next.rejoin();
    next.rejoin();
    next.recoverJointly(new BlockHeight(500), Hash.ZERO, List.of());
    assertRefused("NextStart.again(2)", next::rejoin);
    next.again(2).rejoin();
    assertEquals(Optional.empty(), start().recovery());
  }

  @Test
  void aLeftoverForceDoesNotChangeALaterRejoin() throws IOException {
    found();
    next.forceRejoin(network.genesis, key);
    run();
    next.again(2).rejoin();
    assertRefused("NextStart.again(3)", () -> next.forceRejoin(network.genesis, key));
    assertFalse(stored().instructions().forcesRejoin());
  }

  @Test
  void aLeftoverRejoinIsRefusedEvenIfTheStorageOpensOnlyAtTheSecondTry() {
    found();
    next.forceRejoin(network.genesis, key);
    run();
    var isLocked = new AtomicBoolean(true);
    NextStart script =
        NextStart.of(() -> {
          if (isLocked.getAndSet(false)) {
            throw new IOException("the storage is in use");
          }
          return storage;
        });
    assertRefused("NextStart.again(2)", script::rejoin);
  }

  @Test
  void aRejoinWithdrawsTheForce() {
    found();
    next.forceRejoin(network.genesis, key);
    next.rejoin();
    assertTrue(start().status().rejoining().isPresent());
  }

  @Test
  void aForcedRejoinForAnotherNetworkKeepsTheRecord() throws IOException {
    found();
    StoredSafety before = stored();
    assertRefused(
        "belongs to the network", () -> next.forceRejoin(network.genesis.withChainId(9), key));
    assertEquals(before, stored());
  }

  @Test
  void aRecoveryReplacesAMarkAndLastsThroughRestartsUntilItIsCancelled() throws IOException {
    var plan = new RecoveryPlan(new BlockHeight(5), Hash.ZERO, List.of(), false);
    next.markNewKey(key);
    next.recoverJointly(plan.height(), plan.leaf(), plan.absent());
    for (int starts = 0; starts < 2; starts++) {
      assertEquals(Optional.of(plan), start().recovery());
      network.stop(0);
    }
    assertFalse(stored().record().isPresent());
    next.cancelRecovery();
    assertEquals(Optional.empty(), start().recovery());
  }

  @Test
  void aRecoveryEndsWithALaterBlockAndCannotBeRepeated() throws IOException {
    found();
    next.rejoin();
    var last = start().status();
    network.stop(0);
    Executable recover =
        () -> next.recoverFromBackups(last.decidedHeight(), last.decidedLeaf(), List.of());
    assertDoesNotThrow(recover);
    run();
    assertEquals(Optional.empty(), start().recovery());
    network.stop(0);
    run();
    assertEquals(StartInstructions.NONE.withRejoins(1), stored().instructions());
    assertRefused("has decided the blocks up to", recover);
  }
}
