package io.hotshot4j.api.types;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Everything that is fixed during one epoch: its committee, protocol version, limits and root. The
 * root is the block that the epoch builds on: the genesis block, or the last block of the previous
 * epoch. Immutable.
 */
public final class Membership {
  private static final int MAX_MISSED_VIEWS = 256;

  private final Genesis genesis;
  private final Epoch epoch;
  private final Committee committee;
  private final SigningDomain domain;
  private final BlockLimits limits;
  private final Block root;
  private final QuorumCertificate rootCertificate;
  private final DaCommittee daCommittee;
  private final ProposerSchedule proposers;

  private Membership(
      Genesis genesis,
      Epoch epoch,
      Committee committee,
      SigningDomain domain,
      BlockLimits limits,
      Block root) {
    this.genesis = genesis;
    this.epoch = epoch;
    this.committee = committee;
    this.domain = domain;
    this.limits = limits;
    this.root = root;
    this.rootCertificate =
        new QuorumCertificate(root.commitment(), root.view(), epoch, SignerSet.NONE, Bytes.EMPTY);
    this.daCommittee = DaCommittee.of(committee, genesis.availability());
    this.proposers = new StakeWeightedRoundRobin(epoch, committee);
  }

  /** Returns the membership of a network's first epoch. */
  public static Membership of(Genesis genesis) {
    return new Membership(
        genesis,
        Epoch.FIRST,
        genesis.committee(),
        genesis.domain(),
        genesis.limits(),
        genesis.block());
  }

  /**
   * Returns the membership of the next epoch. The caller must know that the block is final.
   *
   * @throws IllegalArgumentException if the block does not end this epoch
   */
  public Membership next(Block ending) {
    if (!isEndedBy(ending)) {
      throw new IllegalArgumentException(ending + " does not end epoch " + epoch);
    }
    NextEpoch next = ending.header().end().orElseThrow();
    return new Membership(
        genesis,
        epoch.next(),
        next.committee(),
        new SigningDomain(next.protocolVersion(), domain.chainId(), domain.genesis()),
        limitsAfter(next),
        ending);
  }

  /** Returns the limits of the next epoch, if this one ends with this declaration. */
  public BlockLimits limitsAfter(NextEpoch next) {
    return next.raisedLimits().orElse(limits);
  }

  /**
   * Returns the declaration of a next epoch with these values. It has a raise unless the limits are
   * this epoch's.
   */
  public NextEpoch nextEpoch(int protocolVersion, Committee members, BlockLimits nextLimits) {
    NextEpoch next = NextEpoch.of(protocolVersion, members);
    return nextLimits.equals(limits) ? next : next.raisingTo(nextLimits);
  }

  /**
   * Returns whether a block belongs to this epoch and its header marks it as the epoch's last
   * block.
   */
  public boolean isEndedBy(Block block) {
    return block.header().end().isPresent() && block.leaf().epoch().equals(epoch);
  }

  /**
   * Returns why no block may end this epoch with this declaration, or empty if one may. Does not
   * check that the keys are valid, which depends on the crypto suite.
   */
  public Optional<String> objectionTo(NextEpoch next) {
    if (next.protocolVersion() < protocolVersion()) {
      return Optional.of(
          "protocol version %d is lower than the current version %d"
              .formatted(next.protocolVersion(), protocolVersion()));
    }
    if (next.raisedLimits().equals(Optional.of(limits))) {
      return Optional.of("it declares a raise, but the limits stay the same");
    }
    if (next.protocolVersion() == protocolVersion()) {
      if (next.committee().equals(committee) && next.raisedLimits().isEmpty()) {
        return Optional.of("neither the committee nor the protocol version changes");
      }
      if (!next.hasKnownScheme()) {
        return Optional.of("another certificate scheme needs a higher protocol version");
      }
    }
    int least = genesis.availability().committeeSize();
    if (next.committee().size() < least) {
      return Optional.of(
          "the committee has %d members, but the data availability committee needs %d"
              .formatted(next.committee().size(), least));
    }
    if (next.encodedLength() > limits.maxBlockBytes()) {
      return Optional.of(
          "a committee of %d members takes %d bytes, but a block may have at most %d"
              .formatted(next.committee().size(), next.encodedLength(), limits.maxBlockBytes()));
    }
    return objectionToLimits(limitsAfter(next));
  }

  /** Returns why the next epoch cannot have these limits, or empty if it can. */
  public Optional<String> objectionToLimits(BlockLimits next) {
    if (next.equals(limits)) {
      return Optional.empty();
    }
    if (!next.covers(limits)) {
      return Optional.of("limits can only rise, but %s would become %s".formatted(limits, next));
    }
    if (next.maxTransactions() > Math.max(limits.maxTransactions(), BlockLimits.MAX_TRANSACTIONS)) {
      return Optional.of(
          "the limit on transactions can rise to at most %d, not %d"
              .formatted(BlockLimits.MAX_TRANSACTIONS, next.maxTransactions()));
    }
    return protocolVersion() < SigningDomain.LIMITS_VERSION
        ? Optional.of(
            "the limits can rise only after the network has switched from protocol version %d to %d"
                .formatted(protocolVersion(), SigningDomain.LIMITS_VERSION))
        : Optional.empty();
  }

  /** Returns the network's genesis. Its committee, version and limits are the first epoch's. */
  public Genesis genesis() {
    return genesis;
  }

  /** Returns the epoch. */
  public Epoch epoch() {
    return epoch;
  }

  /** Returns the epoch's members. */
  public Committee committee() {
    return committee;
  }

  /** Returns the limits of the epoch's blocks. */
  public BlockLimits limits() {
    return limits;
  }

  /** Returns the members that store full payloads of the epoch's blocks. */
  public DaCommittee daCommittee() {
    return daCommittee;
  }

  /** Returns the epoch's protocol version. */
  public int protocolVersion() {
    return domain.protocolVersion();
  }

  /**
   * Returns whether the epoch has a DA committee and protocol version 3 or later. The state that
   * its members sign for the L1 contract then has a settlement tree: a Merkle tree over the blocks,
   * in which those with an invalid dispersed payload count as empty.
   */
  public boolean hasSettlementTree() {
    return genesis.availability().isDispersed()
        && protocolVersion() >= SigningDomain.DA_SETTLEMENT_VERSION;
  }

  /**
   * Returns whether the epoch's protocol version allows posting decided states to L1, reading
   * messages from L1 and taking snapshots. That is always so without a DA committee, and from
   * version 3 on with one.
   */
  public boolean supportsSettlement() {
    return !genesis.availability().isDispersed() || hasSettlementTree();
  }

  /** Returns the signing domain of the epoch's statements. */
  public SigningDomain domain() {
    return domain;
  }

  /** Returns the parent of the epoch's first block. */
  public Block root() {
    return root;
  }

  /**
   * Returns the certificate that this epoch starts from, for the parent of its first block. It has
   * no signers and is verified by comparing it with this value.
   */
  public QuorumCertificate rootCertificate() {
    return rootCertificate;
  }

  /** Returns the member that leads a view of this epoch. */
  public Proposer leader(View view) {
    return proposers.leader(epoch, view);
  }

  /**
   * Returns the leader of each view between a block of this epoch and its parent, in order. Those
   * leaders have no block in the chain, whether or not that is their fault. The result is empty for
   * the network's first block, and for a gap of more than 256 views, as after an operator has
   * forced a member that lost its record of what it has signed to rejoin.
   */
  public List<Proposer> missedLeaders(View parent, View block) {
    if (parent.equals(View.GENESIS) || block.value() - parent.value() - 1 > MAX_MISSED_VIEWS) {
      return List.of();
    }
    return LongStream.range(parent.value() + 1, block.value())
        .mapToObj(view -> leader(new View(view)))
        .toList();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Membership that && rootCertificate.equals(that.rootCertificate);
  }

  @Override
  public int hashCode() {
    return rootCertificate.hashCode();
  }

  @Override
  public String toString() {
    return "epoch "
        + epoch
        + " ("
        + committee
        + ", protocol version "
        + protocolVersion()
        + (limits.equals(genesis.limits()) ? "" : ", blocks of up to " + limits)
        + ")";
  }
}
