package io.hotshot4j.api.app;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import java.util.List;
import java.util.Optional;

/**
 * A final block. Its timestamp is in the header, and the {@linkplain
 * Application#setProposerSchedule schedule} names its proposer.
 *
 * @param block the leaf and header
 * @param payload the transactions
 * @param proof a proof of finality; nodes may hold different valid proofs. A block more than {@link
 *     CommitProof#MAX_PATH} below its directly decided descendant carries that descendant's proof
 * @param state in {@link Application#onDecide}, the state that {@link Application#validate}
 *     returned, which avoids executing the block twice. Empty if validation failed, if the block is
 *     replayed at startup and the application reports no {@linkplain
 *     Application#stateCommitmentAtStart commitment}, or if the host read the block from storage.
 *     It is local to the node and ignored by {@code equals}
 */
public record DecidedBlock(
    Block block, Payload payload, CommitProof proof, Optional<StateRef> state) {
  /** Creates a decided block without a state. */
  public DecidedBlock(Block block, Payload payload, CommitProof proof) {
    this(block, payload, proof, Optional.empty());
  }

  /** Returns the block's height. */
  public BlockHeight height() {
    return block.height();
  }

  /** Returns the view in which the block was proposed. */
  public View view() {
    return block.view();
  }

  /** Returns the block's transactions in order. */
  public List<Transaction> transactions() {
    return payload.transactions();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof DecidedBlock that
        && block.equals(that.block)
        && payload.equals(that.payload)
        && proof.equals(that.proof);
  }

  @Override
  public int hashCode() {
    return block.hashCode();
  }

  /** Returns a description that omits the state, which may be large. */
  @Override
  public String toString() {
    return "DecidedBlock[block=" + block + ", payload=" + payload + ", proof=" + proof + "]";
  }
}
