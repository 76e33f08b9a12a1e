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
 * A final block.
 *
 * @param block leaf and header
 * @param payload the transactions
 * @param proof why it is final; any one of the valid proofs, so nodes may hold different ones. A
 *     block more than {@link CommitProof#MAX_PATH} below the one that was decided directly comes
 *     with the proof of that one, its descendant
 * @param state in {@link Application#onDecide}, what {@link Application#validate} returned for this
 *     block, so that it need not be executed twice. Empty if this node has not validated it since
 *     its start, if the application is more than 64 blocks behind, and for a block read from the
 *     storage by the host. It is local to the node and no part of equality
 */
public record DecidedBlock(
    Block block, Payload payload, CommitProof proof, Optional<StateRef> state) {
  /** Without a state. */
  public DecidedBlock(Block block, Payload payload, CommitProof proof) {
    this(block, payload, proof, Optional.empty());
  }

  /** Its position in the chain. */
  public BlockHeight height() {
    return block.height();
  }

  /** The view it was proposed in. */
  public View view() {
    return block.view();
  }

  /** Its transactions in order. */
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

  /** Without the state, which may be large. */
  @Override
  public String toString() {
    return "DecidedBlock[block=" + block + ", payload=" + payload + ", proof=" + proof + "]";
  }
}
