package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.examples.ethereum.AbiWriter;
import io.hotshot4j.examples.ethereum.EthereumAddress;
import io.hotshot4j.examples.ethereum.FinalizedState;
import io.hotshot4j.examples.l2adaptor.writer.StateSignatures.Signers;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Phase 2: one finalized state, signed by the members, fixes all blocks below it. While those have
 * no rollup transaction, states go only to the light client, to keep its escape hatch closed.
 *
 * <p>The ends of epochs come before anything else, whether or not there is a batch: until the light
 * client has an end, it still trusts the former committee.
 */
final class StateBatches implements Batches {
  private static final String ARGUMENTS =
      "((uint64,uint64,bytes32,bytes32,uint64,uint64,bytes32),bytes,bytes)";

  /** The source of signed states. Its methods return the state, committee and signatures. */
  interface Certificates {
    /** Returns the certificate of the state at a height of the current epoch. */
    AbiWriter at(Signers signers, long height) throws IOException;

    /** Returns the certificate of the state at the end of a past epoch. */
    AbiWriter atEnd(Signers signers) throws IOException;
  }

  private final LongSupplier hotshotHeight;
  private final Supplier<Membership> hotshotEpoch;
  private final Backlog backlog;
  private final Certificates certificates;
  private final Duration maxStateAge;

  StateBatches(
      LongSupplier hotshotHeight,
      Supplier<Membership> hotshotEpoch,
      Backlog backlog,
      Certificates certificates,
      Duration maxStateAge) {
    this.hotshotHeight = hotshotHeight;
    this.hotshotEpoch = hotshotEpoch;
    this.backlog = backlog;
    this.certificates = certificates;
    this.maxStateAge = maxStateAge;
  }

  @Override
  public Optional<Batch> next(Contract rollup) throws IOException, InterruptedException {
    EthereumAddress address = Contract.addressAt(rollup.read("lightClient()", 1), 0);
    Contract lightClient = new Contract(rollup.provider(), address);
    Bytes newest = lightClient.read("newest()", 4);
    long epoch = Contract.number(newest, 0);
    long finalized = Contract.number(newest, 1);
    // In this order, so that the height is never in a later epoch.
    long height = hotshotHeight.getAsLong();
    Membership latest = hotshotEpoch.get();
    if (epoch < latest.epoch().value()) {
      AbiWriter end = certificates.atEnd(signers(lightClient, epoch));
      return Optional.of(new Batch(end.call("update" + ARGUMENTS), true, Optional.of(address)));
    }
    if (epoch > latest.epoch().value()) {
      throw new IOException(
          ("the light client is in epoch %d, but the node in use knows only epoch %s; if this"
                  + " lasts, put the current members' URLs in --sequencer-url")
              .formatted(epoch, latest.epoch()));
    }
    // The committee signs only blocks above the end of the previous epoch.
    boolean isNewer = height > Math.max(finalized, latest.root().height().value());
    long written = Contract.number(rollup.read("sequencedUntil()", 1), 0);
    if (backlog.hasTransaction(written, isNewer ? height : Math.min(height, finalized))) {
      AbiWriter state = isNewer ? certificates.at(signers(lightClient, epoch), height) : noState();
      return Optional.of(new Batch(state.call("sequence" + ARGUMENTS), false));
    }
    if (isNewer && isOld(lightClient)) {
      AbiWriter state = certificates.at(signers(lightClient, epoch), height);
      return Optional.of(new Batch(state.call("update" + ARGUMENTS), false, Optional.of(address)));
    }
    return Optional.empty();
  }

  private static Signers signers(Contract lightClient, long epoch) throws IOException {
    return new Signers(epoch, Hash.of(lightClient.read("committee()", 1).toByteArray()));
  }

  /** Given a state that is not newer, the rollup contract uses the light client's own. */
  private static AbiWriter noState() {
    return new FinalizedState(0, 0, Hash.ZERO, Hash.ZERO, 0, 0, Hash.ZERO)
        .write(new AbiWriter())
        .bytes(Bytes.EMPTY)
        .bytes(Bytes.EMPTY);
  }

  /** The light client measures the age, so it is L1's clock that counts, as for the hatch. */
  private boolean isOld(Contract lightClient) throws IOException {
    AbiWriter age = new AbiWriter().number(maxStateAge.toSeconds());
    return !maxStateAge.isZero()
        && Contract.number(lightClient.read("lagOverEscapeHatchThreshold(uint256)", age, 1), 0)
            != 0;
  }
}
