package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.examples.ethereum.AbiWriter;
import io.hotshot4j.examples.ethereum.EthereumAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Phase 2: one finalized state, signed by the members, fixes all blocks below it. While those have
 * no rollup transaction, states go only to the light client, to keep its escape hatch closed.
 */
final class StateBatches implements Batches {
  private static final String ARGUMENTS =
      "((uint64,uint64,bytes32,bytes32,uint64,uint64,bytes32),bytes,bytes)";

  /** The source of signed states. */
  @FunctionalInterface
  interface Certificates {
    /** Returns the state at this height, the committee and the signatures. */
    AbiWriter arguments(long height) throws IOException;
  }

  private final LongSupplier hotshotHeight;
  private final Backlog backlog;
  private final Certificates certificates;
  private final Duration maxStateAge;

  StateBatches(
      LongSupplier hotshotHeight,
      Backlog backlog,
      Certificates certificates,
      Duration maxStateAge) {
    this.hotshotHeight = hotshotHeight;
    this.backlog = backlog;
    this.certificates = certificates;
    this.maxStateAge = maxStateAge;
  }

  @Override
  public Optional<Batch> next(Contract rollup) throws IOException, InterruptedException {
    long written = Contract.number(rollup.read("sequencedUntil()", 1), 0);
    long height = hotshotHeight.getAsLong();
    if (backlog.hasTransaction(written, height)) {
      return Optional.of(new Batch(call("sequence", height), false));
    }
    if (maxStateAge.isZero()) {
      return Optional.empty();
    }
    EthereumAddress address = Contract.addressAt(rollup.read("lightClient()", 1), 0);
    return needsState(new Contract(rollup.provider(), address), height)
        ? Optional.of(new Batch(call("update", height), false, Optional.of(address)))
        : Optional.empty();
  }

  /** The light client measures the age, so it is L1's clock that counts, as for the hatch. */
  private boolean needsState(Contract lightClient, long height) throws IOException {
    AbiWriter age = new AbiWriter().number(maxStateAge.toSeconds());
    Bytes isOld = lightClient.read("lagOverEscapeHatchThreshold(uint256)", age, 1);
    return Contract.number(isOld, 0) != 0
        && Contract.number(lightClient.read("newest()", 4), 1) < height;
  }

  private Bytes call(String function, long height) throws IOException {
    return certificates.arguments(height).call(function + ARGUMENTS);
  }
}
