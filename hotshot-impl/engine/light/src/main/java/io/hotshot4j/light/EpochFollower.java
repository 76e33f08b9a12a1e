package io.hotshot4j.light;

import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import java.util.Optional;

/**
 * Verifies the ends of epochs from one source, in order, and passes them to a {@link
 * FinalityVerifier}. If the verifier has a checkpoint, it gets no end until this source has reached
 * the checkpoint, so a forged chain from one source does not block the real one from another. Not
 * thread-safe.
 */
public final class EpochFollower {
  /**
   * The maximum size of the epoch ends held before the checkpoint is reached. It limits the memory
   * that former committees can fill with a forged chain.
   */
  private static final int MAX_UNCONFIRMED_BYTES = 64 << 20;

  private final FinalityVerifier verifier;
  private final Epochs accepted;
  private final Epochs unconfirmed;
  private long unconfirmedBytes;

  EpochFollower(FinalityVerifier verifier, Epochs accepted, Epochs unconfirmed) {
    this.verifier = verifier;
    this.accepted = accepted;
    this.unconfirmed = unconfirmed;
  }

  /** Returns the next epoch for which this follower needs the proof of its last block. */
  public Epoch next() {
    return current().latest().epoch();
  }

  private Epochs current() {
    return verifier.missingCheckpoint().isPresent() ? unconfirmed : accepted;
  }

  /**
   * Returns whether this library implements the protocol version and certificate scheme needed to
   * verify the next epoch end.
   */
  public boolean canContinue() {
    Epochs epochs = current();
    return epochs.supports(epochs.latest());
  }

  /**
   * Verifies and adds the proof of an epoch's last block. One that is already known changes
   * nothing.
   *
   * @return why the end was refused, or empty if it was not
   */
  public Optional<String> add(EpochEnd end) {
    Optional<Checkpoint> missing = verifier.missingCheckpoint();
    Optional<String> objection =
        missing.isPresent() ? addUnconfirmed(end, missing.get()) : add(accepted, end);
    return objection.map(reason -> "the " + end + " is refused: " + reason);
  }

  private static Optional<String> add(Epochs epochs, EpochEnd end) {
    if (epochs.end(end.epoch()).filter(known -> !known.block().equals(end.block())).isPresent()) {
      return Optional.of("that epoch is known to have ended with another block");
    }
    return epochs
        .membership(end.epoch())
        .flatMap(membership -> FinalityVerifier.upgradeFor(epochs, membership))
        .or(() -> epochs.add(end));
  }

  private Optional<String> addUnconfirmed(EpochEnd end, Checkpoint checkpoint) {
    boolean isCheckpoint = checkpoint.names(end.block());
    if (!isCheckpoint && !checkpoint.height().isAfter(end.block().height())) {
      return Optional.of(
          "the chain does not contain the checkpoint "
              + checkpoint
              + ": it is forged, or the checkpoint is not the last block of an epoch");
    }
    unconfirmedBytes += end.encoded().length();
    if (unconfirmedBytes > MAX_UNCONFIRMED_BYTES) {
      return Optional.of(
          "the ends up to the checkpoint exceed " + (MAX_UNCONFIRMED_BYTES >> 20) + " MiB");
    }
    Optional<String> objection = add(unconfirmed, end);
    if (objection.isEmpty() && isCheckpoint) {
      confirm();
    }
    return objection;
  }

  /**
   * Passes the buffered epoch ends to the verifier, now that they lead to the trusted checkpoint,
   * unless the follower of another source has already done so.
   */
  private void confirm() {
    synchronized (accepted) {
      if (verifier.missingCheckpoint().isPresent()) {
        unconfirmed.ends(Epoch.FIRST, Integer.MAX_VALUE).forEach(accepted::addVerified);
      }
    }
  }
}
