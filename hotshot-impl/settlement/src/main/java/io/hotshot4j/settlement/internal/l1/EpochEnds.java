package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.settlement.internal.signing.Certificates;
import io.hotshot4j.settlement.internal.signing.Certificates.Signers;
import io.hotshot4j.support.internal.ethereum.AbiWriter;
import io.hotshot4j.support.internal.l1.Batches.Batch;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes a light client through the ends of epochs, in order. They come before any other call: until
 * the light client has an end, it still trusts the former committee.
 */
public final class EpochEnds {
  /** Builds the next call while the light client is in the network's latest epoch. */
  @FunctionalInterface
  public interface Within {
    /** {@code finalized} is the height of the light client's newest state. */
    Optional<Batch> next(Membership epoch, long finalized) throws IOException, InterruptedException;
  }

  private final Supplier<EpochHistory> fetchEpochs;
  private final Certificates certificates;

  /** Fetched once. It stays current, because its source fetches the ends that its blocks need. */
  private @Nullable EpochHistory epochs;

  /** Creates an instance; {@code fetchEpochs} asks a node for further ends. */
  public EpochEnds(Supplier<EpochHistory> fetchEpochs, Certificates certificates) {
    this.fetchEpochs = fetchEpochs;
    this.certificates = certificates;
  }

  /** Returns the end of the light client's epoch if that has ended, or else the call within it. */
  public Optional<Batch> next(LightClientContract lightClient, Within within)
      throws IOException, InterruptedException {
    LightClientContract.Newest newest = lightClient.newest();
    long epoch = newest.epoch();
    Membership latest = epochs().latest();
    if (epoch > latest.epoch().value()) {
      latest = fetchEpochs.get().latest();
    }
    if (epoch > latest.epoch().value()) {
      throw new IOException(
          ("the light client is in epoch %d, but the node in use knows only epoch %s; if this"
                  + " lasts, check that node, or put the current members' URLs in --sequencer-url")
              .formatted(epoch, latest.epoch()));
    }
    // The blocks and states that the call needs may show that the epoch has ended.
    if (!hasEnded(epoch)) {
      try {
        Optional<Batch> batch = within.next(latest, newest.height());
        if (!hasEnded(epoch)) {
          return batch;
        }
      } catch (IOException e) {
        if (!hasEnded(epoch)) {
          throw e;
        }
      }
    }
    return Optional.of(lightClient.update(certificates.atEnd(signers(lightClient, epoch)), true));
  }

  /** Returns whether the light client would accept this epoch's state at a height. */
  public static boolean isNewer(long height, Membership epoch, long finalized) {
    // The committee signs only blocks above the end of the previous epoch.
    return height > Math.max(finalized, epoch.root().height().value());
  }

  /** Returns the certificate of the state at a height of the light client's epoch. */
  public AbiWriter signed(LightClientContract lightClient, Membership epoch, long height)
      throws IOException, InterruptedException {
    Signers signers = signers(lightClient, epoch.epoch().value());
    try {
      return certificates.at(signers, height);
    } catch (IOException e) {
      // The height may be in a later epoch, of which former members return no state at all.
      fetchEpochs.get();
      throw e;
    }
  }

  private EpochHistory epochs() {
    if (epochs == null) {
      epochs = fetchEpochs.get();
    }
    return epochs;
  }

  private boolean hasEnded(long epoch) {
    return epoch < epochs().latest().epoch().value();
  }

  private static Signers signers(LightClientContract lightClient, long epoch) throws IOException {
    return new Signers(epoch, lightClient.committee("latest"));
  }
}
