package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.settlement.internal.signing.Certificates;
import java.io.IOException;
import java.util.Optional;
import java.util.function.LongSupplier;

/** A light client without a rollup contract, which gets a state whenever the chain has grown. */
public final class StateUpdates implements Destination {
  /** The other members decide and store a block slightly later, and only then sign it. */
  private static final long HEAD_START_MILLIS = 250;

  private final Hash genesis;
  private final LongSupplier decidedHeight;
  private final EpochEnds ends;

  /** Creates a destination that gets the ends of all epochs, and then the decided height. */
  public StateUpdates(EpochHistory epochs, LongSupplier decidedHeight, Certificates certificates) {
    this.genesis = epochs.latest().genesis().hash();
    this.decidedHeight = decidedHeight;
    this.ends = new EpochEnds(() -> epochs, certificates);
  }

  @Override
  public long writtenUntil(Contract contract) throws IOException {
    LightClientContract lightClient = new LightClientContract(contract);
    lightClient.requireGenesis(genesis);
    return lightClient.newest().height();
  }

  @Override
  public Optional<Batch> next(Contract contract) throws IOException, InterruptedException {
    LightClientContract lightClient = new LightClientContract(contract);
    return ends.next(
        lightClient,
        (epoch, finalized) -> {
          long height = decidedHeight.getAsLong();
          if (!EpochEnds.isNewer(height, epoch, finalized)) {
            return Optional.empty();
          }
          Thread.sleep(HEAD_START_MILLIS);
          return Optional.of(lightClient.update(ends.signed(lightClient, epoch, height), false));
        });
  }
}
