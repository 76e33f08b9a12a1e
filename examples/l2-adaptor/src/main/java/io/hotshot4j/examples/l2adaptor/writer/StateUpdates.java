package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.api.types.Hash;
import java.io.IOException;
import java.util.Optional;
import java.util.function.LongSupplier;

/** A light client without a rollup contract, which gets a state whenever the chain has grown. */
final class StateUpdates implements Destination {
  /** The other members decide and store a block slightly later, and only then sign it. */
  private static final long HEAD_START_MILLIS = 250;

  private final Hash genesis;
  private final LongSupplier decidedHeight;
  private final EpochEnds ends;
  private final Account.Sleeper sleeper;

  StateUpdates(Hash genesis, LongSupplier decidedHeight, EpochEnds ends, Account.Sleeper sleeper) {
    this.genesis = genesis;
    this.decidedHeight = decidedHeight;
    this.ends = ends;
    this.sleeper = sleeper;
  }

  @Override
  public long writtenUntil(Contract contract) throws IOException {
    LightClient lightClient = new LightClient(contract);
    lightClient.requireGenesis(genesis);
    return lightClient.newest().height();
  }

  @Override
  public Optional<Batch> next(Contract contract) throws IOException, InterruptedException {
    LightClient lightClient = new LightClient(contract);
    return ends.next(
        lightClient,
        (epoch, finalized) -> {
          long height = decidedHeight.getAsLong();
          if (!EpochEnds.isNewer(height, epoch, finalized)) {
            return Optional.empty();
          }
          sleeper.sleep(HEAD_START_MILLIS);
          return Optional.of(lightClient.update(ends.signed(lightClient, epoch, height), false));
        });
  }
}
