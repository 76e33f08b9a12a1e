package io.hotshot4j.state.machine;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.Withdrawal;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Read access to one version of the state. Keys are ordered as unsigned bytes, and a string stands
 * for its UTF-8 encoding. A view is valid only on the thread and during the call that it is given
 * to.
 */
public interface StateView {
  /** Returns the height of the block that this state belongs to. */
  BlockHeight height();

  /**
   * Returns the time in that block's header, which is {@link Instant#EPOCH} at height 0. Outside of
   * a block, it lags behind the clock by as long as the network has been idle.
   */
  Instant time();

  /** Returns the value of a key. */
  Optional<Bytes> get(Bytes key);

  /** Returns the value of a key. */
  default Optional<Bytes> get(String key) {
    return get(Bytes.ofUtf8(key));
  }

  /** Returns the number that {@link Store#putLong} has stored, or 0 if the key is absent. */
  default long getLong(String key) {
    return get(key).map(Bytes::toLong).orElse(0L);
  }

  /**
   * Returns the entries whose keys start with a prefix and are not less than {@code from}, in
   * order. The stream is lazy, so {@code limit} bounds its cost. A transaction may write while it
   * scans; the scan then sees the writes to keys that it has not reached yet.
   *
   * <p>Each entry that the stream pulls is {@linkplain WorkLimits charged}. Use loops in place of a
   * {@code flatMap} that ends early, because releases of the JDK differ in how much it pulls.
   */
  Stream<Map.Entry<Bytes, Bytes>> scan(Bytes prefix, Bytes from);

  /** Returns the entries whose keys start with a prefix, which may be empty. */
  default Stream<Map.Entry<Bytes, Bytes>> scan(Bytes prefix) {
    return scan(prefix, prefix);
  }

  /** Returns the entries whose keys start with a prefix, which may be empty. */
  default Stream<Map.Entry<Bytes, Bytes>> scan(String prefix) {
    return scan(Bytes.ofUtf8(prefix));
  }

  /**
   * Returns the entries whose keys start with a prefix and are less than {@code before}, in
   * descending order. Otherwise like {@link #scan(Bytes, Bytes)}.
   */
  Stream<Map.Entry<Bytes, Bytes>> scanBackward(Bytes prefix, Bytes before);

  /** Returns the entries whose keys start with a prefix, in descending order. */
  Stream<Map.Entry<Bytes, Bytes>> scanBackward(Bytes prefix);

  /** Returns the entries whose keys start with a prefix, in descending order. */
  default Stream<Map.Entry<Bytes, Bytes>> scanBackward(String prefix) {
    return scanBackward(Bytes.ofUtf8(prefix));
  }

  /**
   * Returns the {@linkplain StateMachine#machineVersion version of the machine} that is in force.
   */
  int machineVersion();

  /**
   * Returns how far the chain has followed L1, or empty before the first batch of L1 messages.
   * While a message is executed, this is the position after its batch.
   */
  Optional<L1Position> l1Position();

  /**
   * Returns the height at which a message from L1 has failed, if it has. Any other message below
   * the {@linkplain #l1Position position} takes effect.
   */
  Optional<BlockHeight> l1Failure(long index);

  /**
   * Returns the ether, in gwei, that the machine holds and may {@linkplain Store#withdraw
   * withdraw}. While a deposit is executed, this includes its amount.
   */
  long bridgedGwei();

  /**
   * Returns the withdrawals and refunds to an address on L1 from an index on, in order, whether or
   * not L1 has paid them. The stream is lazy and charged, like a {@link #scan(Bytes, Bytes) scan}.
   *
   * @throws IllegalArgumentException if the address does not have 20 bytes, or the index is
   *     negative
   */
  Stream<Withdrawal> withdrawals(Bytes to, long fromIndex);

  /**
   * Returns why a {@linkplain Store#withdraw withdrawal} to an address would be lost, for {@link
   * StateMachine#check} to refuse it. This covers precompiled contracts and the bridge, and on a
   * node that reads L1 also the light client and the stake table. A later release may refuse more.
   * Nodes can differ in the answer, so during execution, on a {@link Store}, the result is always
   * empty.
   */
  Optional<String> objectionToRecipient(Bytes to);

  /**
   * Like {@link #objectionToRecipient}, for an account in the state that a call would credit. It
   * also objects to an address that is padded to 32 bytes, and to an invalid Ed25519 key.
   */
  Optional<String> objectionToAccount(Bytes account);
}
