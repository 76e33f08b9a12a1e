package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.settlement.internal.l1.EpochEnds;
import io.hotshot4j.settlement.internal.l1.LightClientContract;
import io.hotshot4j.settlement.internal.signing.Certificates;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.support.internal.ethereum.AbiWriter;
import io.hotshot4j.support.internal.l1.Batches;
import io.hotshot4j.support.internal.l1.Contract;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Phase 2: one finalized state, signed by the members, fixes all blocks below it. While those have
 * no rollup transaction, states go only to the light client, to keep its escape hatch closed.
 *
 * <p>The {@linkplain EpochEnds ends of epochs} come first, whether or not there is a batch.
 */
final class StateBatches implements Batches {
  private final LongSupplier hotshotHeight;
  private final EpochEnds ends;
  private final Backlog backlog;
  private final Duration maxStateAge;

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
    this.ends = new EpochEnds(fetchEpochs, certificates);
    this.backlog = backlog;
    this.maxStateAge = maxStateAge;
  }

  @Override
  public Optional<Batch> next(Contract rollup) throws IOException, InterruptedException {
    LightClientContract lightClient =
        LightClientContract.usedBy(rollup.provider(), rollup.address());
    return ends.next(
        lightClient, (epoch, finalized) -> within(epoch, finalized, rollup, lightClient));
  }

  private Optional<Batch> within(
      Membership epoch, long finalized, Contract rollup, LightClientContract lightClient)
      throws IOException, InterruptedException {
    long height = hotshotHeight.getAsLong();
    boolean isNewer = EpochEnds.isNewer(height, epoch, finalized);
    long written = Contract.number(rollup.read("sequencedUntil()", 1), 0);
    if (backlog.hasTransaction(written, isNewer ? height : Math.min(height, finalized))) {
      AbiWriter state = isNewer ? ends.signed(lightClient, epoch, height) : noState();
      return Optional.of(new Batch(state.call("sequence" + LightClientContract.ARGUMENTS), false));
    }
    if (isNewer && isOld(lightClient)) {
      return Optional.of(lightClient.update(ends.signed(lightClient, epoch, height), false));
    }
    return Optional.empty();
  }

  /** Given a state that is not newer, the rollup contract uses the light client's own. */
  private static AbiWriter noState() {
    AbiWriter arguments = new AbiWriter();
    new FinalizedState(0, 0, Hash.ZERO, Hash.ZERO, 0, 0, Hash.ZERO)
        .words()
        .forEach(arguments::word);
    return arguments.bytes(Bytes.EMPTY).bytes(Bytes.EMPTY);
  }

  /** The light client measures the age, so it is L1's clock that counts, as for the hatch. */
  private boolean isOld(LightClientContract lightClient) throws IOException {
    return !maxStateAge.isZero() && lightClient.isOlderThan(maxStateAge.toSeconds());
  }
}
