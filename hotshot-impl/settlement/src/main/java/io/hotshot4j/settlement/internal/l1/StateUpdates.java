package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.settlement.internal.signing.Certificates;
import io.hotshot4j.settlement.internal.signing.SignatureExchange;
import io.hotshot4j.support.internal.l1.Contract;
import io.hotshot4j.support.internal.l1.Destination;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** A light client without a rollup contract, which gets a state whenever the chain has grown. */
public final class StateUpdates implements Destination {
  /** The other members decide and store a block slightly later, and only then sign it. */
  private static final long HEAD_START_MILLIS = 250;

  private final Supplier<SignatureExchange> node;
  private final Optional<HttpCertificates> sequencers;

  /**
   * Creates a destination that gets the ends of all epochs, and then the decided height.
   *
   * @param node gives the node's latest run
   * @param sequencers the source of the signatures that the node's peers do not send
   */
  public StateUpdates(Supplier<SignatureExchange> node, Optional<HttpCertificates> sequencers) {
    this.node = node;
    this.sequencers = sequencers;
  }

  @Override
  public long writtenUntil(Contract contract) throws IOException {
    LightClientContract lightClient = new LightClientContract(contract);
    lightClient.requireGenesis(node.get().chain().genesis());
    return lightClient.newest().height();
  }

  @Override
  public Optional<Batch> next(Contract contract) throws IOException, InterruptedException {
    return next(contract, OptionalLong.empty());
  }

  /** Like {@link #next(Contract)}, for a chosen height instead of the decided one. */
  public Optional<Batch> next(Contract contract, OptionalLong chosen)
      throws IOException, InterruptedException {
    LightClientContract lightClient = new LightClientContract(contract);
    SignatureExchange run = node.get().requireRunning();
    Certificates peers = run.certificates();
    EpochEnds ends =
        new EpochEnds(run.chain()::epochs, sequencers.map(http -> http.after(peers)).orElse(peers));
    return ends.next(
        lightClient,
        newest -> {
          long height = chosen.orElseGet(run.chain().decidedHeight());
          Thread.sleep(height > newest ? HEAD_START_MILLIS : 0);
          return height;
        });
  }
}
