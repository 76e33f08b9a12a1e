package io.hotshot4j.runtime.internal.epoch;

import io.hotshot4j.api.ForkEvidence;
import io.hotshot4j.api.ForkException;
import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.rules.Thresholds;
import io.hotshot4j.core.verify.CertificateVerifier;
import io.hotshot4j.runtime.internal.epoch.EpochSettings.Checkpoint;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.runtime.internal.verify.EpochContext;
import io.hotshot4j.runtime.internal.verify.KnownEpochs;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A node's history of epochs, built from the blocks that ended them. An epoch end is verified and
 * durable before anything depends on it. Any thread may read; one thread at a time writes.
 */
public final class EpochTable implements KnownEpochs {
  /**
   * The number of epochs whose {@code EpochContext} is cached. A few are enough, because past
   * epochs are needed for one range of blocks at a time.
   */
  private static final int CACHED = 8;

  private final Epochs epochs;
  private final QuorumScheme quorums;
  private final ConsensusStorage storage;
  private volatile Predicate<View> isGivenUp = _ -> false;
  private final PayloadAssignment firstCustody;
  private final Optional<Checkpoint> checkpoint;
  private final List<Consumer<EpochEnd>> listeners = new CopyOnWriteArrayList<>();

  // Guarded by itself.
  private final SequencedMap<Epoch, EpochContext> cache = new LinkedHashMap<>(16, 0.75f, true);

  private volatile EpochContext current;
  private volatile boolean switching;

  /** Creates a table with only the first epoch, given its assignment of payloads and shares. */
  public EpochTable(
      Genesis genesis,
      QuorumScheme quorums,
      ConsensusStorage storage,
      PayloadAssignment assignment,
      EpochSettings settings) {
    this.epochs = new Epochs(genesis, quorums, settings.highestVersion());
    this.quorums = quorums;
    this.storage = storage;
    this.firstCustody = assignment;
    this.checkpoint = settings.checkpoint();
    this.current = newParts(epochs.latest());
  }

  /** Returns the history. */
  public EpochHistory history() {
    return epochs;
  }

  /** Returns the history for the application, which also knows the parents of blocks. */
  public EpochHistory history(Function<Leaf, Optional<Leaf>> parents) {
    return epochs.withParents(parents);
  }

  /** Returns the limits of the latest known epoch, which no block of a known epoch exceeds. */
  public BlockLimits latestLimits() {
    return epochs.latest().limits();
  }

  /** Calls the listener with each epoch-end proof that is added from now on. */
  public void onEnd(Consumer<EpochEnd> listener) {
    listeners.add(listener);
  }

  /**
   * Reads the epoch-end proofs from the recovered storage.
   *
   * @return the conflicting end of the first epoch that was stored by {@link #keepConflicting}, if
   *     any
   */
  public Optional<EpochEnd> load() throws IOException, DecodeException {
    for (Bytes encoded : storage.ends()) {
      EpochEnd end = EpochEnd.decode(encoded);
      Membership latest = epochs.latest();
      if (end.epoch().equals(Epoch.FIRST)
          && epochs.end(Epoch.FIRST).filter(own -> !own.block().equals(end.block())).isPresent()) {
        return Optional.of(end);
      }
      if (!end.epoch().equals(latest.epoch())) {
        throw new DecodeException("the stored " + end + " does not follow " + latest);
      }
      checkpoint.ifPresent(trusted -> trusted.require(end.block()));
      publish(end);
    }
    return Optional.empty();
  }

  /**
   * Stores a verified proof that the first epoch also ended with another block than on this node's
   * chain. It is kept as evidence of the fork, after this node's own proofs, and does not join the
   * history. Unlike the safety record, it survives a rejoin.
   */
  public void keepConflicting(EpochEnd end) throws IOException {
    storage.keepEnd(end.encoded());
  }

  /**
   * Verifies and stores the end of the latest epoch. The end of an earlier epoch is ignored.
   *
   * @return why it is invalid, if it is
   * @throws HotShotException if it cannot be stored
   */
  public Optional<String> add(EpochEnd end) {
    if (end.epoch().compareTo(latest()) < 0) {
      return Optional.empty();
    }
    if (checkpoint.filter(trusted -> trusted.excludes(end.block())).isPresent()) {
      return Optional.of("it contradicts the checkpoint");
    }
    if (isGivenUp.test(end.block().view())) {
      return Optional.of("a recovery has given up its block");
    }
    Optional<String> objection = epochs.objectionTo(end);
    if (objection.isEmpty()) {
      try {
        storage.keepEnd(end.encoded());
      } catch (IOException e) {
        throw new HotShotException("Cannot store the " + end + ": " + e.getMessage(), e);
      }
      publish(end);
    }
    return objection;
  }

  /**
   * Adds an epoch end that this node has decided on its own chain.
   *
   * @throws ForkException if it is invalid, or the epoch is known to have another
   */
  public void addDecided(EpochEnd end) {
    checkpoint.ifPresent(trusted -> trusted.require(end.block()));
    Optional<String> objection = add(end);
    if (objection.isPresent()
        || !epochs.end(end.epoch()).orElseThrow().block().equals(end.block())) {
      throw new ForkException(
          new ForkEvidence(
              end.block()
                  + " is final but cannot end its epoch: "
                  + objection.orElse("another block does"),
              List.of()));
    }
  }

  /**
   * Rejects, from now on, every epoch end and snapshot whose block has a view that matches {@code
   * givenUp}.
   */
  public void ignore(Predicate<View> givenUp) {
    isGivenUp = givenUp;
  }

  private void publish(EpochEnd end) {
    epochs.addVerified(end);
    listeners.forEach(listener -> listener.accept(end));
  }

  /** Returns whether an end of a known epoch is valid, whether or not this node has another. */
  public boolean proves(Membership ended, EpochEnd end) {
    return epochs.objectionTo(ended, end).isEmpty();
  }

  /** Returns whether a quorum of a known epoch has signed a certificate. */
  public boolean isCertified(QuorumCertificate certificate) {
    return epochs.isCertified(certificate);
  }

  /**
   * Returns whether this node's log may begin at the block that this proof decides, as it does with
   * a snapshot. The skipped blocks must not be needed to rebuild the epoch history or to confirm
   * the operator's checkpoint.
   */
  public boolean mayBeginAt(CommitProof proof) {
    Leaf subject = proof.subject();
    return (storage.keepsEnds() || subject.epoch().equals(Epoch.FIRST))
        && checkpoint.filter(trusted -> !isMetAfter(trusted, subject)).isEmpty()
        && !isGivenUp.test(subject.view())
        && epochs.objectionTo(proof).isEmpty()
        && epochs.membership(subject.epoch()).filter(Membership::supportsSettlement).isPresent();
  }

  private boolean isMetAfter(Checkpoint trusted, Leaf subject) {
    return trusted.height().isAfter(subject.height())
        || trusted.leaf().equals(subject.commitment())
        || trusted.leaf().equals(epochs.at(trusted.height().next()).root().commitment());
  }

  /**
   * Returns the certificate from which an epoch starts, to send with a block whose parent's
   * certificate is not stored. Empty unless the epoch has ended or has a settlement tree (a Merkle
   * tree of blocks whose root the members sign).
   */
  public Optional<QuorumCertificate> standInRoot(Epoch epoch) {
    return epochs
        .membership(epoch)
        .filter(it -> it.hasSettlementTree() || epochs.end(epoch).isPresent())
        .map(Membership::rootCertificate);
  }

  /**
   * Returns the height from which the log must keep blocks because the storage has no separate
   * record of how epochs ended, or {@code Long.MAX_VALUE} if none are needed.
   */
  public long neededFrom() {
    return storage.keepsEnds()
        ? Long.MAX_VALUE
        : epochs.end(Epoch.FIRST).map(end -> end.block().height().value()).orElse(Long.MAX_VALUE);
  }

  /** Returns the epoch of a child of this block: the next epoch if the block ends its own. */
  public static Epoch after(Block block) {
    Epoch own = block.leaf().epoch();
    return block.header().end().isPresent() ? own.next() : own;
  }

  /** Returns the view of the block that ended a past epoch. */
  public View endView(Epoch epoch) {
    return epochs.end(epoch).orElseThrow().block().view();
  }

  /** Makes this the replica's epoch. */
  public void enter(Epoch epoch) {
    current = parts(epoch);
  }

  /** Records whether the replica is being replaced by that of another epoch. */
  public void setSwitching(boolean now) {
    if (switching != now) {
      switching = now;
    }
  }

  @Override
  public boolean isSwitching() {
    return switching;
  }

  @Override
  public EpochContext current() {
    return current;
  }

  @Override
  public Epoch latest() {
    return epochs.latest().epoch();
  }

  @Override
  public EpochContext parts(Epoch epoch) {
    EpochContext now = current;
    if (now.epoch().equals(epoch)) {
      return now;
    }
    synchronized (cache) {
      EpochContext parts =
          cache.computeIfAbsent(epoch, key -> newParts(epochs.membership(key).orElseThrow()));
      if (cache.size() > CACHED) {
        cache.pollFirstEntry();
      }
      return parts;
    }
  }

  private EpochContext newParts(Membership membership) {
    return new EpochContext(
        membership,
        new CertificateVerifier(membership, Thresholds.of(membership.committee()), quorums),
        membership.epoch().equals(Epoch.FIRST) ? firstCustody : firstCustody.in(membership),
        epochs.supports(membership));
  }
}
