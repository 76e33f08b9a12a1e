package io.hotshot4j.adaptor.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.l1.Batches;
import io.hotshot4j.ethereum.internal.l1.Batches.Batch;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Builds the L1 calls for a rollup contract that takes commitments instead of transactions (phase
 * 2): one finalized HotShot state, signed by the members, commits to all blocks below it. While
 * those have no rollup transaction, states go only to the light client contract, so that its escape
 * hatch check does not report the network as stalled. A state that ends an epoch is always posted
 * first, whether or not there are transactions.
 */
public record StateBatches(
    LongSupplier hotshotHeight,
    RollupTransactionScan transactionScan,
    Updates updates,
    Duration maxStateAge)
    implements Batches {
  private static final int STATE_WORDS = 7;
  private static final String SEQUENCE =
      "sequence((uint64,uint64,bytes32,bytes32,uint64,uint64,bytes32),bytes,bytes)";

  /**
   * Builds the {@code update} calls of the light client contract, as {@code
   * LightClientCalls.update} does.
   */
  public interface Updates {
    /**
     * Returns the data of the next {@code update} call that advances the light client contract
     * towards a HotShot height, or empty if none is due. A height of 0 asks only for states that
     * end an epoch.
     */
    Optional<Bytes> towards(String lightClient, long height)
        throws IOException, InterruptedException;
  }

  @Override
  public Optional<Batch> next(Contract rollup) throws IOException, InterruptedException {
    EthereumAddress address = rollup.address("lightClient()");
    Optional<Bytes> end = updates.towards(address.toString(), 0);
    if (end.isPresent()) {
      return Optional.of(batch(end.get(), false, address));
    }
    Contract lightClient = new Contract(rollup.provider(), address);
    long height = hotshotHeight.getAsLong();
    long written = rollup.number("sequencedUntil()");
    boolean hasBatch = transactionScan.hasTransaction(written, height);
    // Ask again: reading the backlog's blocks may have revealed the end of an epoch.
    Optional<Bytes> update =
        updates.towards(address.toString(), hasBatch || isOld(lightClient) ? height : 0);
    if (update.isPresent()) {
      // With a DA committee, the state may be an earlier one, which the rollup contract would
      // refuse.
      boolean advances = hasBatch && new Batch(update.get(), false).stateHeight() > written;
      return Optional.of(batch(update.get(), advances, address));
    }
    return hasBatch && Contract.number(lightClient.read("newest()", 4), 1) >= height
        ? Optional.of(new Batch(noState().call(SEQUENCE), false))
        : Optional.empty();
  }

  /**
   * Turns a light client's {@code update} call into the L1 call to send. It goes to the light
   * client contract if its state ends an epoch or {@code hasBatch} is false. Otherwise it goes to
   * the rollup contract's {@code sequence}, which takes the same arguments and passes them on.
   */
  private static Batch batch(Bytes update, boolean hasBatch, EthereumAddress lightClient)
      throws IOException {
    Bytes arguments = update.slice(4, update.length() - 4);
    boolean endsEpoch = Contract.number(arguments, 0) != Contract.number(arguments, 5);
    if (endsEpoch || !hasBatch) {
      return new Batch(update, endsEpoch, Optional.of(lightClient));
    }
    CanonicalWriter call = new CanonicalWriter(update.length()).raw(AbiWriter.selector(SEQUENCE));
    return new Batch(call.raw(arguments).toBytes(), false);
  }

  /**
   * Returns arguments for the rollup contract's {@code sequence} with an all-zero HotShot state.
   * Given a state that is not newer than the light client's, the contract uses the light client's.
   */
  private static AbiWriter noState() {
    AbiWriter arguments = new AbiWriter();
    Collections.nCopies(STATE_WORDS, Hash.ZERO).forEach(arguments::word);
    return arguments.bytes(Bytes.EMPTY).bytes(Bytes.EMPTY);
  }

  /**
   * Returns whether the light client's newest state is older than {@code maxStateAge}. The contract
   * measures the age, so L1's clock counts, as it does when other contracts check whether the
   * network has stalled.
   */
  private boolean isOld(Contract lightClient) throws IOException {
    AbiWriter age = new AbiWriter().number(maxStateAge.toSeconds());
    return !maxStateAge.isZero()
        && Contract.number(lightClient.read("lagOverEscapeHatchThreshold(uint256)", age, 1), 0)
            != 0;
  }
}
