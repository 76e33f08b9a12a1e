package io.hotshot4j.state.machine;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Message;
import java.util.Optional;

/**
 * The rules of a replicated application. All state must be in the {@link Store}.
 *
 * <p>Only {@link #execute} is required. All methods must be deterministic: no clock, randomness,
 * I/O or mutable fields. They must have no other effects either, because a transaction is executed
 * before its block is decided, and again if that block is abandoned.
 *
 * @param <R> the type of results, which should be small and immutable
 */
@FunctionalInterface
public interface StateMachine<R> {
  /**
   * Writes the state before the first block, which is empty by default. It may be larger than the
   * heap, and depend on {@link Store#genesis}. A node that starts from a snapshot may never call
   * this method.
   */
  default void genesis(Store state) {}

  /**
   * Executes one transaction. Its writes are kept if the outcome is {@link Outcome#done}. After a
   * refusal or an exception, only those made before {@link Store#keep} remain.
   *
   * @param transaction untrusted bytes; {@link BlockInfo#client} tells who has sent them
   * @throws Exception to fail the transaction. Its writes are discarded, except those made before
   *     {@link Store#keep}. The caller gets the exception, and the node continues
   */
  Outcome<R> execute(Store state, Transaction transaction, BlockInfo block) throws Exception;

  /**
   * Decides whether a transaction may wait in this node's pool, and how urgent it is. The default
   * accepts all. It is called on the decided state, by several threads, and again while the
   * transaction waits. It should be cheap, and has the work limit of a call. {@link #execute} must
   * still check everything, because the state changes and a faulty leader may ignore the answer.
   *
   * @throws Exception to refuse the transaction. An error, such as a stack overflow, refuses it too
   */
  default Admission check(StateView state, Transaction transaction, PublicKey client)
      throws Exception {
    return Admission.accept();
  }

  /**
   * Runs before the transactions of every block, including an empty one. An idle network makes a
   * block only every 30 s by default. Bound its loops, and leave the rest to the next block: a hook
   * that exceeds its work limit is undone, and one that overflows the stack or the heap stops the
   * network.
   *
   * @throws Exception to discard the writes. The block continues, and the node logs the failure and
   *     counts it in {@code hotshot.state.hook.failures}
   */
  default void beginBlock(Store state, BlockInfo block) throws Exception {}

  /** Runs after the transactions of every block. Otherwise like {@link #beginBlock}. */
  default void endBlock(Store state, BlockInfo block) throws Exception {}

  /**
   * Executes a message from the {@linkplain io.hotshot4j.state.StateBuilder#followL1 inbox on L1}.
   * Each is delivered once and in order, after {@link #beginBlock} and before the block's
   * transactions. It has a {@linkplain WorkLimits#perMessage work limit}. Adding this method to the
   * machine of a network that already follows L1 needs a new {@linkplain #machineVersion version}.
   * A message that a {@code TypedMachine} runs as a call does not reach this method.
   *
   * <p>A {@linkplain L1Message#gwei deposit} is refunded if its message fails. Otherwise the
   * machine {@linkplain StateView#bridgedGwei holds} it, even if it has credited nobody.
   *
   * <p>An {@link Error}, such as a stack overflow or a failed assertion, is no outcome. Blocks
   * continue, but messages wait until the operators {@linkplain
   * io.hotshot4j.state.ReplicatedState#failL1Message fail this one}, or run corrected code.
   *
   * @param message anyone can send one, so check its sender and its data
   * @throws Exception to fail the message, as the default does. All its writes are discarded, even
   *     after {@link Store#keep}, the state {@linkplain StateView#l1Failure records the failure},
   *     and the next message follows
   */
  default void onL1Message(Store state, L1Message message, BlockInfo block) throws Exception {
    throw new UnsupportedOperationException("this state machine has no onL1Message");
  }

  /**
   * Returns the limits on metered work (similar to gas) for a version of this machine. They do not
   * apply under version 1 of the state rules, the library's own execution rules.
   */
  default WorkLimits workLimits(int machineVersion) {
    return WorkLimits.DEFAULT;
  }

  /**
   * Returns the type of the results in a version of this machine, which {@link
   * io.hotshot4j.state.typed.Codec} must support. From state rules version 4 on, the commitment
   * then covers results, so a node that computes another one stops as diverged. A call whose result
   * cannot be encoded fails as if it had thrown. The default declares none.
   *
   * <p>Under those rules, declaring a type or changing a result needs a new {@linkplain
   * #machineVersion version}.
   */
  default Optional<Class<? extends R>> resultType(int machineVersion) {
    return Optional.empty();
  }

  /**
   * Returns the highest version that this code implements, counting from 1. From state rules
   * version 2 on, the network switches to the next version once all members have it. The code must
   * keep the behavior of earlier versions while {@link StateView#machineVersion} names them, for as
   * long as their blocks may be replayed.
   */
  default int machineVersion() {
    return 1;
  }

  /**
   * Converts the state to {@link StateView#machineVersion} from the version before it. It runs once
   * in each block after the network switches to a new machine version, in place of transactions and
   * hooks, until it returns true. Keep the position in the store, and return false before the work
   * limit of a block or {@link Store#MAX_WRITTEN_BYTES} is reached.
   *
   * @return whether the migration is complete
   * @throws Exception if it has a fault. The network then decides nothing until the members run
   *     corrected code
   */
  default boolean migrate(Store state, BlockInfo block) throws Exception {
    return true;
  }
}
