package io.hotshot4j.state.machine;

import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;

/** The state as one transaction sees and changes it. Reads include its own writes. */
public interface Store extends StateView {
  /** The maximum size of a key. */
  int MAX_KEY_BYTES = 256;

  /** The maximum size of a value: 1 MiB. */
  int MAX_VALUE_BYTES = 1 << 20;

  /**
   * The limit on the bytes that one transaction writes: 16 MiB. Once it is reached, further writes
   * throw. Each put or delete counts 129 bytes more than its key and value.
   */
  int MAX_WRITTEN_BYTES = 16 << 20;

  /**
   * Returns the network's genesis, with its chain ID, first members and {@linkplain
   * io.hotshot4j.state.StateRules#applicationData application data}. If it declares an initial
   * state, {@link StateMachine#genesis} cannot use that value or the genesis hash, which depend on
   * what it writes.
   */
  Genesis genesis();

  /**
   * Sets the value of a key. Both may be empty.
   *
   * @throws IllegalArgumentException if the key or the value is too large
   */
  void put(Bytes key, Bytes value);

  /** Sets the value of a key. */
  default void put(String key, Bytes value) {
    put(Bytes.ofUtf8(key), value);
  }

  /** Stores a number as 8 big-endian bytes. */
  default void putLong(String key, long value) {
    put(key, Bytes.ofLong(value));
  }

  /**
   * Adds to the number at a key, and returns the sum.
   *
   * @throws ArithmeticException if it overflows
   */
  default long add(String key, long amount) {
    long sum = Math.addExact(getLong(key), amount);
    putLong(key, sum);
    return sum;
  }

  /** Removes a key if it is present. */
  void delete(Bytes key);

  /** Removes a key if it is present. */
  default void delete(String key) {
    delete(Bytes.ofUtf8(key));
  }

  /**
   * Sends ether from the {@linkplain #bridgedGwei machine's holdings} to an address on L1, where it
   * can be claimed from the bridge. Debit its owner in the same call. The withdrawal is a write,
   * and is discarded or kept with the others. It stays in the state for good, so charge a fee.
   *
   * @param to the 20 bytes of an address other than zero. State rules version 3 also refuses the
   *     bridge itself
   * @param gwei from 1 to {@link #bridgedGwei}
   * @return the index of the withdrawal
   * @throws IllegalArgumentException if the address or the amount is not allowed. Nothing is
   *     written then
   */
  long withdraw(Bytes to, long gwei);

  /**
   * Names the members that should run the network. They take over once they are ready. Naming the
   * current members cancels a change. Check who asks for this first: any node can submit a
   * transaction, including a faulty one.
   *
   * <p>On a rollup, and any other network with the {@code Members} extension, only that extension
   * changes the members. Under state rules version 3, naming others then throws. Under earlier
   * rules it has no effect, and nodes log a warning.
   *
   * @throws IllegalStateException if only the extension can make this change
   * @throws IllegalArgumentException if a key is not valid
   */
  void nameCommittee(Committee next);

  /**
   * Records that the {@linkplain BlockInfo#client client}, a current member, approves a committee,
   * and names it once a quorum has. A member's approval replaces its earlier one, and lapses when
   * the epoch ends or a committee is named. Like {@link #nameCommittee}, it cannot change the
   * members of a rollup.
   *
   * <p>A node signs everything that is passed to its {@code execute}, so outsiders must not be able
   * to choose a transaction that leads here.
   *
   * @return whether that committee is named now
   * @throws IllegalStateException if only the {@code Members} extension can make this change
   * @throws IllegalArgumentException if the client is not a member, or a key is not valid
   */
  boolean approveCommittee(Committee next);

  /**
   * Names higher limits for a block. They take effect once all members are ready for them. Naming
   * the {@linkplain BlockInfo#limits current ones} cancels a raise. Check who asks for this first.
   *
   * @throws IllegalStateException if only the {@code Members} extension can make this change, as on
   *     a rollup
   * @throws IllegalArgumentException if a limit would fall or exceed its ceiling, or the protocol
   *     version is below 4
   */
  void nameLimits(BlockLimits next);

  /**
   * Like {@link #approveCommittee}, for the limits of a block. Throws as that method and {@link
   * #nameLimits} do.
   *
   * @return whether these limits are named now
   */
  boolean approveLimits(BlockLimits next);

  /**
   * Charges for computation, before it is done. Like any operation on the store, this throws an
   * {@link Error} if the {@linkplain WorkLimits limit} is exceeded, and the call then fails even if
   * it catches that.
   *
   * @throws IllegalArgumentException if the amount is negative
   */
  void charge(long units);

  /** Returns the units of metered work (similar to gas) that this call has used so far. */
  long workUsed();

  /**
   * Keeps the writes and events so far, such as a fee, even if the call is then refused, throws or
   * runs out of work. {@link Outcome#later} still discards them, because the call runs again.
   */
  void keep();

  /**
   * Emits an event for subscribers, which is discarded together with the writes. From state rules
   * version 4 on, the commitment covers events, so changing one needs a new {@linkplain
   * StateMachine#machineVersion version}. Those of {@link StateMachine#genesis} reach nobody.
   *
   * @throws IllegalArgumentException if the type is too long
   * @throws IllegalStateException if the call's events exceed 1 MiB, each counting 64 bytes more
   *     than its data
   */
  void emit(String type, Bytes data);
}
