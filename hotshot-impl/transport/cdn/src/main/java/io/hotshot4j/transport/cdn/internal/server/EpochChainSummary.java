package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.PublicKey;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Summarizes a verified chain of epoch ends: the latest epoch, and the hashes of the blocks on
 * which the epochs build (their roots). The ends themselves are not kept, because anyone can make
 * up a genesis with any number of them. Immutable.
 */
final class EpochChainSummary {
  /**
   * The highest epoch number that the server follows. It keeps one block hash per epoch, so this
   * limits their memory to about 20 MB.
   */
  static final long MAX_EPOCH = 250_000;

  private static final int ROOT_BYTES = 80;

  /**
   * A node in the linked list of epoch root hashes, newest first. Not a record, whose methods would
   * recurse through the whole list.
   */
  private static final class Root {
    final Hash hash;
    final @Nullable Root previous;

    Root(Hash hash, @Nullable Root previous) {
      this.hash = hash;
      this.previous = previous;
    }
  }

  /** Used only to verify epoch ends; no epoch is ever added to it. */
  private final Epochs verifier;

  private final Membership latest;
  private final Root roots;

  /** The committee of the epoch before the latest, if there is one. */
  private final Optional<Committee> previous;

  /**
   * The operator's trusted block hash (checkpoint) that this chain has yet to reach; empty if it
   * has, or if there is none.
   */
  private final Optional<Hash> awaited;

  private EpochChainSummary(
      Epochs verifier,
      Membership latest,
      @Nullable EpochChainSummary before,
      Optional<Hash> awaited) {
    Hash root = latest.root().commitment();
    this.verifier = verifier;
    this.latest = latest;
    this.roots = new Root(root, before == null ? null : before.roots);
    this.previous = Optional.ofNullable(before).map(chain -> chain.latest.committee());
    this.awaited = awaited.filter(checkpoint -> !checkpoint.equals(root));
  }

  /** Returns the chain of a network in its first epoch. */
  static EpochChainSummary of(Genesis genesis, HandshakeAndEpochVerifiers verifiers) {
    Epochs verifier = new Epochs(genesis, verifiers.quorums());
    return new EpochChainSummary(verifier, verifier.latest(), null, verifiers.checkpoint());
  }

  /**
   * Returns this chain extended by one epoch, after verifying {@code end}, the proof of the latest
   * epoch's last block.
   *
   * @param verified a chain whose ends need not be verified again
   * @throws DecodeException if {@code end} is not a valid end of the latest epoch
   */
  EpochChainSummary next(EpochEnd end, @Nullable EpochChainSummary verified)
      throws DecodeException {
    if (epoch().value() >= MAX_EPOCH) {
      throw new DecodeException("the server follows at most " + MAX_EPOCH + " epochs");
    }
    boolean isKnown =
        verified != null
            && latest.isEndedBy(end.block())
            && verified.contains(this)
            && verified.contains(epoch().next(), end.block().commitment());
    Optional<String> objection = isKnown ? Optional.empty() : verifier.objectionTo(latest, end);
    if (objection.isPresent()) {
      throw new DecodeException(objection.get());
    }
    return new EpochChainSummary(verifier, latest.next(end.block()), this, awaited);
  }

  Membership latest() {
    return latest;
  }

  Epoch epoch() {
    return latest.epoch();
  }

  Genesis genesis() {
    return latest.genesis();
  }

  /** Returns the hash of the block on which the latest epoch builds. */
  Hash root() {
    return roots.hash;
  }

  boolean isMember(PublicKey key) {
    return latest.committee().indexOf(key).isPresent();
  }

  /** Returns whether a key was a member of the epoch before the latest. */
  boolean wasMember(PublicKey key) {
    return previous.filter(committee -> committee.indexOf(key).isPresent()).isPresent();
  }

  /** Returns whether this release can verify the end of the latest epoch. */
  boolean isSupported() {
    return verifier.supports(latest);
  }

  /** Returns the operator's checkpoint, if there is one and this chain does not contain it. */
  Optional<Hash> missingCheckpoint() {
    return awaited;
  }

  /** Returns whether the other chain is this one or a prefix of it. */
  boolean contains(EpochChainSummary other) {
    return genesis().equals(other.genesis()) && contains(other.epoch(), other.root());
  }

  /**
   * Returns whether this chain has the given epoch, and that epoch builds on the block with hash
   * {@code root}.
   */
  boolean contains(Epoch epoch, Hash root) {
    long steps = epoch().value() - epoch.value();
    Root at = roots;
    for (long i = 0; i < steps && at != null; i++) {
      at = at.previous;
    }
    return steps >= 0 && at != null && at.hash.equals(root);
  }

  /** Returns an estimate of this chain's heap usage, in bytes. */
  int weight() {
    return ClientAdmission.weight(genesis())
        + ClientAdmission.weight(latest.committee())
        + previous.map(ClientAdmission::weight).orElse(0)
        + latest.root().header().application().length()
        + latest.root().header().end().map(NextEpoch::encodedLength).orElse(0)
        + (int) epoch().value() * ROOT_BYTES;
  }
}
