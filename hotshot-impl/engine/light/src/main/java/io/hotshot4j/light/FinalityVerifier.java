package io.hotshot4j.light;

import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.View;
import java.util.Optional;

/**
 * Verifies that blocks are final, given a network's genesis and signature scheme. To verify blocks
 * of later epochs, it needs the ends of the earlier ones: see {@link #follow}. Thread-safe.
 */
public final class FinalityVerifier {
  private final Genesis genesis;
  private final QuorumScheme quorums;
  private final Optional<Checkpoint> checkpoint;
  private final Epochs epochs;

  /**
   * Creates a verifier that trusts the genesis, and trusts each epoch's committee until it has
   * learned the end of that epoch.
   */
  public FinalityVerifier(Genesis genesis, QuorumScheme quorums) {
    this(genesis, quorums, Optional.empty());
  }

  /**
   * Creates a verifier that trusts no committee up to a checkpoint. It accepts no block until it
   * has a chain of epoch ends (the last block of each epoch, with its proof) that contains the
   * checkpoint, and then accepts blocks below the checkpoint only as ancestors of a later one.
   */
  public FinalityVerifier(Genesis genesis, QuorumScheme quorums, Checkpoint checkpoint) {
    this(genesis, quorums, Optional.of(checkpoint));
  }

  private FinalityVerifier(Genesis genesis, QuorumScheme quorums, Optional<Checkpoint> checkpoint) {
    this.genesis = genesis;
    this.quorums = quorums;
    this.checkpoint = checkpoint;
    this.epochs = new Epochs(genesis, quorums);
  }

  /**
   * Returns a follower that verifies the ends of epochs from one untrusted source and adds them to
   * this verifier. Use a new follower for each source.
   */
  public EpochFollower follow() {
    // Each proof has a follower, and a new history takes time that grows with the committee. Only
    // the way to a checkpoint needs one.
    Epochs unconfirmed = missingCheckpoint().isPresent() ? new Epochs(genesis, quorums) : epochs;
    return new EpochFollower(this, epochs, unconfirmed);
  }

  /** Returns the epochs that this verifier has accepted. The result stays current. */
  public EpochHistory epochs() {
    return epochs;
  }

  /**
   * Returns whether this verifier knows an epoch's committee, having verified the last block of
   * each earlier epoch.
   */
  public boolean knows(Epoch epoch) {
    return missingCheckpoint().isEmpty() && epochs.latest().epoch().compareTo(epoch) >= 0;
  }

  /**
   * Returns the epoch of a block's child: the next epoch if the block ends its own. Make a verifier
   * {@linkplain #knows know} that epoch before accepting the block, so that it rejects blocks with
   * which the old committee continues the ended epoch.
   */
  public static Epoch epochAfter(Block block) {
    Epoch epoch = block.leaf().epoch();
    return block.header().end().isPresent() && epoch.value() < View.MAX_VALUE
        ? epoch.next()
        : epoch;
  }

  /**
   * Returns the trusted checkpoint, if there is one and the verified epoch ends do not include it
   * yet.
   */
  Optional<Checkpoint> missingCheckpoint() {
    return checkpoint.filter(wanted -> !wanted.names(root(wanted)));
  }

  /**
   * Verifies another proof of an already known epoch end, if it differs from the stored proof, and
   * returns why it is invalid. {@link EpochFollower} compares only the blocks of the two.
   */
  Optional<String> objectionToCopy(EpochEnd end) {
    return epochs
        .end(end.epoch())
        .filter(known -> !known.equals(end))
        .flatMap(_ -> epochs.objectionTo(epochs.membership(end.epoch()).orElseThrow(), end))
        .map(reason -> "the " + end + " is refused: " + reason);
  }

  /**
   * Returns the latest known block from which an epoch starts (the genesis block or the previous
   * epoch's last one) at or below the checkpoint's height.
   */
  private Block root(Checkpoint wanted) {
    return epochs.at(wanted.height().next()).root();
  }

  /** Returns whether this is the genesis leaf, which is final by definition. */
  public boolean isGenesis(Leaf leaf) {
    return leaf.equals(genesis.block().leaf());
  }

  /** Returns whether this leaf is known to end an epoch, so that it needs no other proof. */
  public boolean isEnd(Leaf leaf) {
    return missingCheckpoint().isEmpty()
        && !isBelowCheckpoint(leaf)
        && epochs.end(leaf.epoch()).filter(end -> end.block().leaf().equals(leaf)).isPresent();
  }

  /**
   * Returns whether the leaf is below the trusted checkpoint. Certificates prove nothing there,
   * because the committees of that time are no longer trusted.
   */
  public boolean isBelowCheckpoint(Leaf leaf) {
    return checkpoint.filter(trusted -> trusted.height().isAfter(leaf.height())).isPresent();
  }

  /**
   * Returns whether the proof, by a two-chain or by commit votes, shows that the leaf is final. A
   * caller that has the header should also check {@link CommitProof#fits}, or know the {@link
   * #epochAfter} the block.
   */
  public boolean isFinal(Leaf leaf, CommitProof proof) {
    return objectionTo(leaf, proof).isEmpty();
  }

  /** Returns whether the proofs show that the leaf is an ancestor of a final block. */
  public boolean isFinal(Leaf leaf, BlockProof below, Block newer, CommitProof proof) {
    return below.verify(leaf, newer)
        && (isEnd(newer.leaf()) || (proof.fits(newer) && objectionTo(newer, proof).isEmpty()));
  }

  /**
   * Returns why the proof does not show that the block is final, or how the block exceeds the
   * limits of its epoch. Empty if neither applies.
   */
  public Optional<String> objectionTo(Block block, CommitProof proof) {
    return objectionTo(block.leaf(), proof)
        .or(() -> epochs.at(block.height()).limits().objectionTo(block.header()));
  }

  /** Returns why the proof does not show that the leaf is final, or empty if it does. */
  public Optional<String> objectionTo(Leaf leaf, CommitProof proof) {
    Optional<Checkpoint> missing = missingCheckpoint();
    if (missing.isPresent()) {
      return Optional.of("the known ends of epochs do not reach the checkpoint " + missing.get());
    }
    if (isEnd(leaf)) {
      return Optional.empty();
    }
    if (isBelowCheckpoint(leaf)) {
      return Optional.of("it is below the checkpoint, and not shown to be an ancestor of it");
    }
    if (!proof.isAbout(leaf.commitment())) {
      return Optional.of("the commit proof is about another block");
    }
    return upgradeFor(leaf.height()).or(() -> epochs.objectionTo(proof));
  }

  /**
   * Returns the last block of an epoch that the leaf must be an ancestor of, or empty if no such
   * block is known. A former committee can still certify other blocks below the end of its epoch,
   * but it cannot forge a {@link BlockProof} against this one.
   */
  public Optional<Block> endAbove(Leaf leaf) {
    if (missingCheckpoint().isPresent()) {
      return Optional.empty();
    }
    if (isBelowCheckpoint(leaf)) {
      return checkpoint.map(this::root);
    }
    // Looks the epoch up by height, because a forged leaf can name any epoch, and can have the
    // height of an epoch's last block.
    return epochs.ends(epochs.at(leaf.height()).epoch(), 2).stream()
        .map(EpochEnd::block)
        .filter(end -> end.height().isAfter(leaf.height()) && !isEnd(leaf))
        .findFirst();
  }

  /**
   * Returns a message that asks for an upgrade, if the block at this height is known to use a
   * protocol version that this release cannot verify.
   */
  public Optional<String> upgradeFor(BlockHeight height) {
    return upgradeFor(epochs, epochs.at(height));
  }

  static Optional<String> upgradeFor(Epochs epochs, Membership membership) {
    return epochs.supports(membership)
        ? Optional.empty()
        : Optional.of(
            ("epoch %s, from height %s on, uses protocol version %d, which this release cannot"
                    + " verify: upgrade to a newer release")
                .formatted(
                    membership.epoch(),
                    membership.root().height().next(),
                    membership.protocolVersion()));
  }
}
