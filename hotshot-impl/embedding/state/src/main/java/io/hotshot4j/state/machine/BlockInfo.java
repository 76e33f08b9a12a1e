package io.hotshot4j.state.machine;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.l1.L1Message;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Describes the block in which a transaction is executed, and the transaction's sender. The values
 * are the same on every node.
 */
public interface BlockInfo {
  /** Returns the block's height. */
  BlockHeight height();

  /** Returns the time in the block's header, which is never earlier than that of its parent. */
  Instant time();

  /** Returns the member that has proposed the block. */
  Proposer proposer();

  /**
   * Returns the {@linkplain io.hotshot4j.api.types.Membership#missedLeaders leaders that missed
   * their views} since the previous block.
   */
  List<Proposer> missedLeaders();

  /** Returns the members of the block's epoch. */
  Committee committee();

  /** Returns the limits of the block's epoch. */
  BlockLimits limits();

  /**
   * Returns the key that has signed the request with this transaction. Unless a client has signed
   * it itself, this is the key of the node that it was submitted to. For an Ethereum account, it
   * has the 20 bytes of the address, and for a call from L1 those of the message's sender.
   *
   * @throws IllegalStateException in a hook, a migration or {@link StateMachine#onL1Message}
   */
  PublicKey client();

  /**
   * Returns the {@linkplain io.hotshot4j.state.request.Request#id id of the request} with this
   * transaction. It is empty in a hook, a migration and anything that comes from L1, and {@link
   * Hash#ZERO} in a simulation. Transactions that a node signs itself may share a request, unless
   * they were {@linkplain io.hotshot4j.state.ReplicatedState#prepare prepared}.
   */
  default Optional<Hash> requestId() {
    return Optional.empty();
  }

  /** Returns the message that has carried this call, if it has come through L1. */
  default Optional<L1Message> l1Message() {
    return Optional.empty();
  }
}
