package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.internal.l1.Batches.Batch;
import io.hotshot4j.ethereum.internal.l1.L1AdviceNames;
import io.hotshot4j.settlement.internal.signing.Certificates;
import io.hotshot4j.settlement.internal.signing.Certificates.Signers;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds the calls that post each epoch's last block to a light client, in order. They come before
 * any other call: until the light client has that block, it still trusts the former committee.
 */
public final class EpochEnds {
  /** Chooses the height to post while the light client is in the network's latest epoch. */
  @FunctionalInterface
  public interface Within {
    /**
     * Returns the height to post, which is ignored unless it is above {@code newest}, the light
     * client's height.
     */
    long height(long newest) throws IOException, InterruptedException;
  }

  private final Supplier<EpochHistory> fetchEpochs;
  private final Certificates certificates;

  /**
   * The epoch history, fetched once. It stays current, because its source adds new epochs as it
   * verifies later blocks.
   */
  private @Nullable EpochHistory epochs;

  /** Creates an instance; {@code fetchEpochs} asks a node for its current epoch history. */
  public EpochEnds(Supplier<EpochHistory> fetchEpochs, Certificates certificates) {
    this.fetchEpochs = fetchEpochs;
    this.certificates = certificates;
  }

  /**
   * Returns the call that posts the last block of the light client's epoch if that epoch has ended,
   * or else one for the height that {@code within} chooses.
   */
  public Optional<Batch> next(LightClientContract lightClient, Within within)
      throws IOException, InterruptedException {
    LightClientContract.Newest newest = lightClient.requireNewest("latest");
    long epoch = newest.epoch();
    Membership latest = epochs().latest();
    if (epoch > latest.epoch().value()) {
      latest = fetchEpochs.get().latest();
    }
    if (epoch > latest.epoch().value()) {
      throw new IOException(
          ("the light client is in epoch %d, but the node in use knows only epoch %s; if this"
                  + " lasts, check that node, or put the current members' URLs in %s")
              .formatted(epoch, latest.epoch(), L1AdviceNames.NODE_URLS));
    }
    // Check again afterwards: fetching the call's blocks and states may reveal the epoch's end.
    if (!hasEnded(epoch)) {
      try {
        Optional<Batch> batch = state(lightClient, latest, newest.height(), within);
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

  private Optional<Batch> state(
      LightClientContract lightClient, Membership epoch, long newest, Within within)
      throws IOException, InterruptedException {
    long height = within.height(newest);
    // The committee signs only blocks above the end of the previous epoch.
    if (height <= Math.max(newest, epoch.root().height().value())) {
      return Optional.empty();
    }
    Signers signers = signers(lightClient, epoch.epoch().value());
    try {
      return Optional.of(lightClient.update(certificates.at(signers, height), false));
    } catch (IOException e) {
      // Refresh the epochs: the height may be in a later one, whose states former members lack.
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
