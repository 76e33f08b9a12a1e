package io.hotshot4j.runtime;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A ledger whose state is the set of keys that should be members and the limits of a block, which
 * any leader may replace.
 */
class Roster extends DispersedLedger {
  private static final int LIMITS_AT = 16;

  private final List<PublicKey> keys;
  private final Supplier<Hash> wanted;
  volatile long restoredAt;

  Roster(List<PublicKey> keys, Supplier<Hash> wanted) {
    this.keys = keys;
    this.wanted = wanted;
  }

  /** Returns the state that names the keys with these indices. */
  static Hash naming(int... members) {
    byte[] state = new byte[Hash.LENGTH];
    Arrays.stream(members).forEach(member -> state[member] = 1);
    return Hash.of(state);
  }

  /** Returns the state that also names these limits. */
  static Hash naming(BlockLimits limits, int... members) {
    ByteBuffer state = ByteBuffer.wrap(naming(members).toByteArray()).position(LIMITS_AT);
    return Hash.of(state.putInt(limits.maxBlockBytes()).putInt(limits.maxTransactions()).array());
  }

  @Override
  public Optional<BlockLimits> limits(StateRef after) {
    ByteBuffer state = ByteBuffer.wrap(after.commitment().toByteArray()).position(LIMITS_AT);
    int bytes = state.getInt();
    return bytes == 0 ? Optional.empty() : Optional.of(new BlockLimits(bytes, state.getInt()));
  }

  @Override
  public Optional<Committee> committee(StateRef after) {
    byte[] state = after.commitment().toByteArray();
    List<PublicKey> named =
        IntStream.range(0, keys.size()).filter(i -> state[i] == 1).mapToObj(keys::get).toList();
    return named.isEmpty() ? Optional.empty() : Optional.of(Committee.ofEqualStake(named));
  }

  @Override
  public CompletionStage<BlockDraft> build(BuildContext context) {
    return CompletableFuture.completedStage(
        new BlockDraft(Payload.of(context.pending()), wanted.get(), Bytes.EMPTY));
  }

  /** The same with snapshots. */
  static final class Restorable extends Roster implements SnapshotApplication {
    Restorable(List<PublicKey> keys, Supplier<Hash> wanted) {
      super(keys, wanted);
    }

    @Override
    public CompletionStage<Bytes> snapshot(DecidedBlock at) {
      return CompletableFuture.completedStage(
          Bytes.wrap(at.block().header().stateCommitment().toByteArray()));
    }

    @Override
    public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) {
      return Optional.of(Hash.of(snapshot.toByteArray()));
    }

    @Override
    public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
      height = at.height().value();
      restoredAt = height;
      return CompletableFuture.completedStage(Hash.of(snapshot.toByteArray()));
    }
  }
}
