package io.hotshot4j.sim.check;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DaCommittee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.safety.Unsigned.UnsignedDaVote;
import io.hotshot4j.core.safety.Unsigned.UnsignedVote;
import io.hotshot4j.sim.kit.FakeVid;
import io.hotshot4j.sim.kit.Violation;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * I-12, B-36, P-12: with dispersed payloads, a voter has durably stored its payload or share, a DA
 * voter holds the payload, and the surviving honest members can restore every decided payload
 * without help from the others.
 */
public final class AvailabilityChecker {
  private static final String NAME = "I-12 dispersal";

  private final Membership membership;
  private final Committee committee;
  private final DaCommittee daCommittee;
  private final BitSet byzantine;
  private final SignatureChecker signatures;
  private final FakeVid vid;
  private final Map<Hash, Block> decided = new LinkedHashMap<>();

  AvailabilityChecker(
      Membership membership, BitSet byzantine, SignatureChecker signatures, FakeVid vid) {
    this.membership = membership;
    this.committee = membership.committee();
    this.daCommittee = membership.daCommittee();
    this.byzantine = byzantine;
    this.signatures = signatures;
    this.vid = vid;
  }

  private boolean isDispersed() {
    return membership.genesis().availability().isDispersed();
  }

  /** A vote is about to leave. */
  void onVote(int member, DurableState disk, UnsignedVote vote) {
    if (!isDispersed()) {
      return;
    }
    DurableState.Kept kept =
        disk.kept(vote.leaf())
            .orElseThrow(
                () -> new Violation(NAME, "member " + member + " voted for a non-durable block"));
    BlockHeader header = kept.block().header();
    Violation.unless(
        keeps(member, kept),
        NAME,
        () ->
            "member %s voted for %s without its %s"
                .formatted(
                    member, kept.block(), daCommittee.contains(member) ? "payload" : "share"));
    if (header.payloadLength() > 0 && !daCommittee.contains(member)) {
      long weight = vouching(vote.view(), header);
      Violation.unless(
          weight >= daCommittee.quorum(),
          NAME,
          () ->
              "member %s voted for %s, whose DA votes have only weight %s"
                  .formatted(member, kept.block(), weight));
    }
  }

  /** The stake of those who have, or may have, vouched for a payload in a view. */
  private long vouching(View view, BlockHeader header) {
    Statement statement =
        Statement.daVote(
            membership.domain(),
            membership.epoch(),
            view,
            header.payloadCommitment(),
            header.vidCommitment());
    long weight = 0;
    for (int member : daCommittee.members().indices()) {
      if (byzantine.get(member) || signatures.hasSigned(member, statement)) {
        weight += committee.member(member).stake();
      }
    }
    return weight;
  }

  /** A data availability vote is about to leave. */
  void onDaVote(int member, DurableState disk, UnsignedDaVote vote) {
    boolean held =
        disk.kept().stream()
            .anyMatch(kept ->
                kept.payload().merkleRoot().equals(vote.payload())
                    && vid.disperse(kept.payload()).equals(vote.vid()));
    Violation.unless(
        held && daCommittee.contains(member),
        NAME,
        () -> "member " + member + " sent a DA vote without the payload: " + vote);
  }

  /** Whether a member holds of a block's payload what it has to. */
  private boolean keeps(int member, DurableState.Kept kept) {
    BlockHeader header = kept.block().header();
    if (header.payloadLength() == 0) {
      return true;
    }
    if (daCommittee.contains(member)) {
      return kept.payload().merkleRoot().equals(header.payloadCommitment())
          && kept.payload().encoded().length() == header.payloadLength()
          && kept.payload().transactions().size() == header.transactionCount()
          && vid.disperse(kept.payload()).equals(header.vidCommitment());
    }
    return kept.share()
        .filter(share -> vid.verify(header.vidCommitment(), member, share))
        .isPresent();
  }

  /** Checks a block that an honest node has decided. */
  public void onDecided(Block block, List<? extends DurableState> disks, BitSet doomed) {
    if (isDispersed()
        && block.header().payloadLength() > 0
        && decided.put(block.commitment(), block) == null) {
      checkAvailable(block, disks, doomed);
    }
  }

  /** Checks at the end of a run that the decided payloads are still available. */
  public void onEnd(List<? extends DurableState> disks, BitSet doomed) {
    decided.values().forEach(block -> checkAvailable(block, disks, doomed));
  }

  private void checkAvailable(Block block, List<? extends DurableState> disks, BitSet doomed) {
    long weight = 0;
    for (int member = 0; member < committee.size(); member++) {
      Optional<DurableState.Kept> kept = disks.get(member).kept(block.commitment());
      int holder = member;
      if (!byzantine.get(member)
          && !doomed.get(member)
          && kept.filter(held -> keeps(holder, held)).isPresent()) {
        weight += committee.member(member).stake();
      }
    }
    long held = weight;
    Violation.unless(
        held >= committee.oneHonest(),
        NAME,
        () -> block + " is decided, but its honest holders have only weight " + held);
  }
}
