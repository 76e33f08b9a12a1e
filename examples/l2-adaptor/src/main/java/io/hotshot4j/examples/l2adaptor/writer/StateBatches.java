package io.hotshot4j.examples.l2adaptor.writer;

import com.google.common.base.Suppliers;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.EpochHistory;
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
  private final Supplier<EpochHistory> fetchEpochs;
  private final Backlog backlog;
  private final Certificates certificates;
  private final Duration maxStateAge;

  /** Fetched once. It stays current, because the client fetches the ends that its blocks need. */
  private final Supplier<EpochHistory> epochs;

  /**
   * Creates the batches of one rollup.
   *
   * @param fetchEpochs asks a node for further ends, with the client that the backlog reads from
   */
  StateBatches(
      LongSupplier hotshotHeight,
      Supplier<EpochHistory> fetchEpochs,
      Backlog backlog,
      Certificates certificates,
      Duration maxStateAge) {
    this.hotshotHeight = hotshotHeight;
    this.fetchEpochs = fetchEpochs;
    this.epochs = Suppliers.memoize(fetchEpochs::get);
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
    Membership latest = epochs.get().latest();
    if (epoch > latest.epoch().value()) {
      latest = fetchEpochs.get().latest();
    }
    if (epoch > latest.epoch().value()) {
      throw new IOException(
          ("the light client is in epoch %d, but the node in use knows only epoch %s; if this"
                  + " lasts, put the current members' URLs in --sequencer-url")
              .formatted(epoch, latest.epoch()));
    }
    if (!hasEnded(epoch)) {
      try {
        Optional<Batch> batch = within(latest, finalized, rollup, address);
        if (!hasEnded(epoch)) {
          return batch;
        }
      } catch (IOException e) {
        if (!hasEnded(epoch)) {
          throw e;
        }
      }
    }
    AbiWriter end = certificates.atEnd(signers(lightClient, epoch));
    return Optional.of(new Batch(end.call("update" + ARGUMENTS), true, Optional.of(address)));
  }

  private boolean hasEnded(long epoch) {
    return epoch < epochs.get().latest().epoch().value();
  }

  /** Returns the next call if this epoch lasts. The blocks and states may show that it does not. */
  private Optional<Batch> within(
      Membership epoch, long finalized, Contract rollup, EthereumAddress address)
      throws IOException, InterruptedException {
    Contract lightClient = new Contract(rollup.provider(), address);
    long height = hotshotHeight.getAsLong();
    // The committee signs only blocks above the end of the previous epoch.
    boolean isNewer = height > Math.max(finalized, epoch.root().height().value());
    long written = Contract.number(rollup.read("sequencedUntil()", 1), 0);
    if (backlog.hasTransaction(written, isNewer ? height : Math.min(height, finalized))) {
      AbiWriter state = isNewer ? signed(lightClient, epoch, height) : noState();
      return Optional.of(new Batch(state.call("sequence" + ARGUMENTS), false));
    }
    if (isNewer && isOld(lightClient)) {
      AbiWriter state = signed(lightClient, epoch, height);
      return Optional.of(new Batch(state.call("update" + ARGUMENTS), false, Optional.of(address)));
    }
    return Optional.empty();
  }

  private AbiWriter signed(Contract lightClient, Membership epoch, long height) throws IOException {
    Signers signers = signers(lightClient, epoch.epoch().value());
    try {
      return certificates.at(signers, height);
    } catch (IOException e) {
      // The height may be in a later epoch, of which former members return no state at all.
      fetchEpochs.get();
      throw e;
    }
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
