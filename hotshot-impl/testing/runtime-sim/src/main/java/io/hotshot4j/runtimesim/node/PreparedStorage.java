package io.hotshot4j.runtimesim.node;

import io.hotshot4j.api.RecoveryPlan;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.runtime.internal.record.StartPreparation;
import io.hotshot4j.runtime.internal.record.StoredSafety;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/**
 * Applies the operator's calls by the node's own rules, while the node reads its storage. Separate
 * writes before the start would draw other random numbers, and so change every recorded seed. Only
 * a discarded record is written here; the operator repeats the other calls before each start.
 */
public final class PreparedStorage extends ForwardingStorage {
  private final Calls calls;
  private final Genesis genesis;
  private final PublicKey key;
  private final Consumer<CompletableFuture<Void>> await;

  /** The operator's calls before one start. Without a plan, any stored one is cancelled. */
  record Calls(
      Preparation preparation,
      Optional<RecoveryPlan> recovery,
      Optional<DurableState> intactStorage) {}

  PreparedStorage(
      ConsensusStorage storage,
      Calls calls,
      Genesis genesis,
      PublicKey key,
      Consumer<CompletableFuture<Void>> await) {
    super(storage);
    this.calls = calls;
    this.genesis = genesis;
    this.key = key;
    this.await = await;
  }

  /** Returns a storage in which a member's key is marked as new. */
  public static ConsensusStorage marked(ConsensusStorage storage, Genesis genesis, PublicKey key) {
    var calls = new Calls(Preparation.MARK, Optional.empty(), Optional.empty());
    return new PreparedStorage(storage, calls, genesis, key, CompletableFuture::join);
  }

  @Override
  public boolean hasNewKey(boolean isFirstJvm) {
    return calls.preparation() == Preparation.NEW_KEY;
  }

  @Override
  public RecoveredState recover() throws IOException {
    boolean discards =
        calls.preparation() == Preparation.REJOIN
            || calls.preparation() == Preparation.FORCED_REJOIN;
    if (discards) {
      discardSafetyRecord();
    }
    RecoveredState state = super.recover();
    Optional<StoredSafety> found = StartPreparation.read(state);
    if (found.isEmpty() && !discards) {
      return state; // The node refuses this storage.
    }
    BlockHeight decided = state.lastDecided().orElse(BlockHeight.GENESIS);
    StoredSafety before = found.orElse(StoredSafety.EMPTY);
    StoredSafety next = prepared(new StartPreparation(before, decided));
    if (discards && !next.equals(before)) {
      write(next);
    }
    Optional<RecoveryPlan> plan = calls.recovery().filter(it -> !decided.isAfter(it.height()));
    next = new StartPreparation(next, decided).recover(plan);
    if (calls.intactStorage().isPresent()) {
      next = new StartPreparation(next, decided).confirmIntactStorage(calls.intactStorage().get());
    }
    return next.equals(before)
        ? state
        : new RecoveredState(
            Optional.of(next.encoded()), state.undecided(), state.lastDecided(), state.notes());
  }

  private StoredSafety prepared(StartPreparation rules) {
    StoredSafety found = rules.found();
    return switch (calls.preparation()) {
      case NONE, NEW_KEY -> found;
      case MARK ->
          found.record().isPresent() || found.lost() || found.instructions().declaresNewKey()
              ? found
              : rules.markNewKey(key);
      case REJOIN -> rules.rejoin();
      case FORCED_REJOIN -> rules.forceRejoin(genesis.hash(), key);
    };
  }

  private void write(StoredSafety state) throws IOException {
    WriteBatch batch = WriteBatch.ofSafetyRecord(state.encoded());
    try {
      await.accept(append(batch, Durability.SYNCED).toCompletableFuture());
    } catch (CompletionException e) {
      throw new IOException(e.getCause());
    }
  }
}
