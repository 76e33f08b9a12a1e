package io.hotshot4j.sim.adversary;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.Report;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.Unsigned.UnsignedReport;
import io.hotshot4j.sim.check.LimitsChecker;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.Transactions;
import io.hotshot4j.sim.plan.FaultKind;
import io.hotshot4j.sim.world.SimApplication;
import io.hotshot4j.sim.world.SimNode;
import io.hotshot4j.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Writes the adversary's messages: well signed, and as wrong as the plan of the seed asks for. */
final class Forger extends Attacker {
  private final Knowledge knowledge;
  private long created;

  /** A proposal with everything that belongs to it. */
  record Offer(Proposal proposal, Optional<DaProposal> payload, BlockResponse response) {}

  private record Content(BlockHeader header, Payload payload) {}

  Forger(World world, Membership membership, Knowledge knowledge, Dice dice) {
    super(world, membership, dice);
    this.knowledge = knowledge;
  }

  Offer propose(SimNode member, long view) {

    Optional<TimeoutCertificate> tc = knowledge.lowestTc(view - 1);
    QuorumCertificate justify = knowledge.highestQcBelow(view);
    if (tc.isPresent() && dice.chance(0.4)) {
      justify = tc.get().highQc();
    }
    boolean falseView = strikes(FaultKind.FALSE_LEAF_VIEW, 0.5);
    boolean falseHeight = falseView && dice.chance(0.4);
    falseView &= !falseHeight;
    if (falseView || !falseHeight && strikes(FaultKind.STALE_JUSTIFICATION, 0.6)) {
      List<QuorumCertificate> known = knowledge.qcsBelow(view);
      justify =
          falseView && tc.isPresent() && dice.chance(0.7)
              ? tc.get().highQc()
              : known.get(Math.max(0, known.size() - 1 - staleness(view)));
    }
    Block parent = knowledge.block(justify.leaf()).orElse(membership.root());
    View leafView = falseView ? parent.view().next() : new View(view);
    boolean closing = isClosing(parent);
    Optional<Content> large =
        closing
            ? Optional.empty()
            : large(parent, () -> world.endOf(membership).filter(_ -> dice.chance(0.5)));
    Payload payload =
        closing ? Payload.EMPTY : large.map(Content::payload).orElseGet(this::payload);
    BlockHeader header =
        closing
            ? BlockHeader.closing()
            : large
                .map(Content::header)
                .orElseGet(() -> maybeEnding(member, header(parent, payload)));
    Block block = Block.extending(parent.leaf(), leafView, membership.epoch(), header);
    if (falseHeight) {
      block = atOtherHeight(block);
    }
    Optional<TimeoutCertificate> evidence =
        justify.view().value() == view - 1 && dice.chance(0.9) ? Optional.empty() : tc;
    return offer(proposal(member, new View(view), block, justify, evidence), payload);
  }

  private static Offer offer(Proposal proposal, Payload payload) {
    Optional<DaProposal> part =
        payload.encoded().isEmpty()
            ? Optional.empty()
            : Optional.of(new DaProposal(proposal.view(), payload.encoded()));
    return new Offer(
        proposal, part, new BlockResponse(proposal.block(), proposal.justify(), payload.encoded()));
  }

  /** Returns the seat that a node signs for. A node that is not a member claims the first. */
  int seat(SimNode node) {
    return Math.max(0, world.seat(membership, node));
  }

  private boolean isClosing(Block parent) {
    return membership.isEndedBy(parent) || parent.header().isClosing()
        ? !strikes(FaultKind.CONTENT_ABOVE_END, 0.6)
        : strikes(FaultKind.FALSE_CLOSING_BLOCK, 0.25);
  }

  /** Makes a header end the epoch, with the next committee or with one of the member's choice. */
  private BlockHeader maybeEnding(SimNode member, BlockHeader header) {
    if (strikes(FaultKind.FALSE_COMMITTEE, 0.25)) {
      Committee chosen =
          dice.chance(0.3) ? membership.committee() : Committee.ofEqualStake(List.of(member.key));
      return header.ending(NextEpoch.of(membership.protocolVersion(), chosen));
    }
    Optional<NextEpoch> named = world.endOf(membership);
    if (named.isEmpty()) {
      return header;
    }
    return withOtherLimits(named.get())
        .or(() -> named.filter(_ -> strikes(FaultKind.RIVAL_ENDING_BLOCK, 0.7)))
        .map(header::ending)
        .orElse(header);
  }

  /** Returns an end with false limits or without its raise, if such a fault strikes. */
  private Optional<NextEpoch> withOtherLimits(NextEpoch end) {
    if (strikes(FaultKind.FALSE_LIMITS, 0.4)) {
      return Optional.of(end.withoutRaise().raisingTo(falseLimits()));
    }
    return Optional.of(end.withoutRaise())
        .filter(_ -> end.raisedLimits().isPresent() && strikes(FaultKind.DROPPED_RAISE, 0.4));
  }

  /**
   * Replaces a replica's proposal by one that differs only in size or limits, if a fault strikes.
   */
  Optional<Offer> againstLimits(SimNode member, Proposal sound) {
    BlockHeader header = sound.block().header();
    return knowledge
        .block(sound.justify().leaf())
        .filter(_ -> !header.isClosing())
        .flatMap(parent ->
            header
                .end()
                .flatMap(this::withOtherLimits)
                .map(end -> new Content(header(parent, Payload.EMPTY).ending(end), Payload.EMPTY))
                .or(() -> large(parent, header::end)))
        .map(content -> offer(with(member, sound, content.header()), content.payload()));
  }

  /** Returns limits that are lower, unchanged, above the ceiling, or possible but not named. */
  private BlockLimits falseLimits() {
    BlockLimits now = world.checkers.limits.of(membership.epoch());
    int bytes = now.maxBlockBytes();
    int count = now.maxTransactions();
    return dice.pick(
        List.of(
            now,
            new BlockLimits(Math.max(1_024, bytes - 1), count + 2),
            new BlockLimits(bytes + 2, Math.max(1, count - 1)),
            now.withMaxTransactions(LimitsChecker.CEILING.maxTransactions() + 1),
            now.withMaxBlockBytes(bytes + 2),
            LimitsChecker.CEILING));
  }

  /**
   * Returns a block at the edge of this epoch's limits or the next one's, if that fault strikes.
   */
  private Optional<Content> large(Block parent, Supplier<Optional<NextEpoch>> end) {
    BlockLimits now = world.checkers.limits.of(membership.epoch());
    Optional<BlockLimits> next = world.endOf(membership).flatMap(NextEpoch::raisedLimits);
    if (next.isPresent() && strikes(FaultKind.EARLY_LIMITS, 0.3)) {
      return Optional.of(
          filling(parent, next.get().maxBlockBytes(), next.get().maxTransactions(), end.get()));
    }
    if (!strikes(FaultKind.BLOCK_AT_LIMIT, 0.6)) {
      return Optional.empty();
    }
    int excess = dice.below(3);
    return Optional.of(
        filling(
            parent,
            now.maxBlockBytes() + (excess == 1 ? 1 : 0),
            now.maxTransactions() + (excess == 2 ? 1 : 0),
            end.get()));
  }

  /** Returns a block of exactly this size. The bytes of its end count too. */
  private Content filling(Block parent, int bytes, int count, Optional<NextEpoch> end) {
    int free = bytes - end.map(NextEpoch::encodedLength).orElse(0);
    List<Transaction> transactions = new ArrayList<>();
    while (transactions.size() < count - 1) {
      transactions.add(transaction(0));
      free -= Payload.encodedLength(transactions.getLast());
    }
    transactions.add(transaction(Transactions.longestIn(free)));
    Payload payload = Payload.of(transactions);
    BlockHeader header = header(parent, payload);
    return new Content(end.map(header::ending).orElse(header), payload);
  }

  /** The very same, except that it claims another height. */
  private static Block atOtherHeight(Block block) {
    Leaf leaf = block.leaf();
    return new Block(
        new Leaf(leaf.view(), leaf.epoch(), leaf.height().next(), leaf.parent(), leaf.header()),
        block.header());
  }

  /** To one that has lost its record: that nothing at all has happened yet. */
  Report report(SimNode member, Hash nonce, int requester) {
    UnsignedReport nothing =
        UnsignedReport.of(
            SafetyRecord.initial(membership.rootCertificate()), nonce, requester, seat(member));
    return nothing.signed(sign(member, nothing.statement(membership.domain())));
  }

  /** An ordinary block in place of a closing one. */
  Proposal withContent(SimNode member, Proposal closing) {
    Block parent = knowledge.block(closing.justify().leaf()).orElse(membership.root());
    return with(member, closing, header(parent, Payload.EMPTY));
  }

  /** Another header in the same leaf otherwise, signed as well. */
  Proposal sibling(SimNode member, Proposal proposal, boolean badPayload) {
    return sibling(member, proposal, badPayload, proposal.block().header().vidCommitment());
  }

  private Proposal sibling(SimNode member, Proposal proposal, boolean badPayload, Hash vid) {
    BlockHeader old = proposal.block().header();
    BlockHeader header =
        new BlockHeader(
            badPayload ? Sha256.hash(Bytes.ofUtf8("no payload")) : old.payloadCommitment(),
            badPayload ? old.payloadLength() + 1 : old.payloadLength(),
            old.transactionCount(),
            vid,
            old.timestampMillis() + (badPayload ? 0 : 1 + dice.below(1_000)),
            old.stateCommitment(),
            old.application());
    return with(member, proposal, maybeEnding(member, header));
  }

  private Proposal with(SimNode member, Proposal proposal, BlockHeader header) {
    Leaf leaf = proposal.block().leaf();
    Block block =
        new Block(
            new Leaf(leaf.view(), leaf.epoch(), leaf.height(), leaf.parent(), header.commitment()),
            header);
    return proposal(
        member, proposal.view(), block, proposal.justify(), proposal.timeoutCertificate());
  }

  /** Just below what a secret certificate commits, or any of the last few. */
  private int staleness(long view) {
    return knowledge.isSecret(view - 1) && dice.chance(0.6) ? 2 : dice.below(4);
  }

  Payload payload() {
    if (dice.chance(world.dispersed() ? 0.2 : 0.7)) {
      return Payload.EMPTY;
    }
    return Payload.of(List.of(transaction(0)));
  }

  private Transaction transaction(int leastLength) {
    Transaction transaction = Transactions.padded("Byzantine " + created++, leastLength);
    world.checkers.delivery.onCreated(transaction);
    return transaction;
  }

  /** Every header differs from every other by its timestamp. */
  private BlockHeader header(Block parent, Payload payload) {
    long timestamp = parent.header().timestampMillis() + 1 + dice.below(1_000);
    Hash state = SimApplication.execute(parent.header().stateCommitment(), payload);
    BlockHeader header = SimApplication.header(payload, vid(payload), state, timestamp);
    if (!strikes(FaultKind.INVALID_BLOCK, 0.5)) {
      return header;
    }
    return new BlockHeader(
        header.payloadCommitment(),
        header.payloadLength(),
        header.transactionCount(),
        header.vidCommitment(),
        timestamp,
        dice.chance(0.5) ? state : Sha256.hash(Bytes.ofUtf8("wrong")),
        SimApplication.POISON);
  }

  private Hash vid(Payload payload) {
    if (!world.dispersed()) {
      return Hash.ZERO;
    }
    boolean other = !payload.encoded().isEmpty() && strikes(FaultKind.VID_MISMATCH, 0.4);
    return other ? world.vid.disperseNonsense(created++) : world.vid.disperse(payload);
  }

  /** The very same, except that it commits to other shares or lies about the payload's size. */
  Proposal withAnotherPayload(SimNode member, Proposal proposal) {
    BlockHeader header = proposal.block().header();
    return switch (dice.below(4)) {
      case 0 -> sized(member, proposal, header.payloadLength() + 1, header.transactionCount());
      case 1 -> sized(member, proposal, header.payloadLength(), header.transactionCount() + 1);
      default -> sibling(member, proposal, false, world.vid.disperseNonsense(created++));
    };
  }

  private Proposal sized(SimNode member, Proposal proposal, int length, int transactions) {
    BlockHeader old = proposal.block().header();
    return with(
        member,
        proposal,
        new BlockHeader(
            old.payloadCommitment(),
            length,
            transactions,
            old.vidCommitment(),
            old.timestampMillis(),
            old.stateCommitment(),
            old.application()));
  }

  Vote vote(SimNode member, View view, Hash leaf) {
    Statement statement = Statement.vote(membership.domain(), membership.epoch(), view, leaf);
    return new Vote(view, membership.epoch(), leaf, seat(member), sign(member, statement));
  }

  /** With the highest certificate there is, or with an older one. */
  Timeout timeout(SimNode member, View view, boolean stale) {
    List<QuorumCertificate> known = knowledge.qcsBelow(view.value());
    QuorumCertificate highQc =
        stale
            ? known.get(known.size() - 1 - dice.below(Math.min(known.size(), 8)))
            : knowledge.highestQcBelow(view.value());
    Statement statement =
        Statement.timeout(membership.domain(), membership.epoch(), view, highQc.view());
    return timeout(view, seat(member), highQc, sign(member, statement));
  }
}
