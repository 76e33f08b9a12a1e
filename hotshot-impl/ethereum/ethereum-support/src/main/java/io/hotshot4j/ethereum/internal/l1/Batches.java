package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import java.io.IOException;
import java.util.Optional;

/** Builds the next call that a {@link BatchWriter} sends to its L1 contract. */
public interface Batches {
  /**
   * A contract call to send to L1.
   *
   * @param call the calldata
   * @param isFull whether more is waiting to be posted than one call can hold
   * @param lightClient present if the call goes to this light client contract instead of the {@link
   *     BatchWriter}'s own contract
   */
  record Batch(Bytes call, boolean isFull, Optional<EthereumAddress> lightClient) {
    /** Creates a call to the {@link BatchWriter}'s own contract, not to a separate light client. */
    public Batch(Bytes call, boolean isFull) {
      this(call, isFull, Optional.empty());
    }

    /** Returns the HotShot height in the call's first argument, a {@code FinalizedState} struct. */
    public long stateHeight() throws IOException {
      return Contract.number(call.slice(4, call.length() - 4), 1);
    }
  }

  /** Returns the next call for the contract's current state, or empty if it is up to date. */
  Optional<Batch> next(Contract contract) throws IOException, InterruptedException;
}
