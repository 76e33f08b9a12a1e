package io.hotshot4j.node.members;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.l1.L1Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of membership changes and the L1 position after a block: a function of the headers up
 * to it. Most blocks leave it unchanged. Methods throw a {@link ChangeException} for anything that
 * voters must reject.
 */
final class MembersState {
  /** How far a sequence number may jump, so that a mistake cannot use up the numbers. */
  static final long MAX_JUMP = 1_000_000;

  /** An approved membership change of which all parts are in block headers. */
  record Complete(ChangeDescriptor descriptor, Roster roster) {}

  /**
   * The part of the state that is fixed during an epoch.
   *
   * @param first the roster of the genesis, computed on demand because its proofs take long to
   *     verify
   * @param unlisted the rosters that the last headers of epochs name only by their hash, oldest
   *     first
   */
  record Base(
      ChainFormat format,
      Membership membership,
      Supplier<Roster> roster,
      Supplier<Roster> first,
      List<Roster> unlisted) {}

  private final Base base;
  private final long number;
  private final long link;
  private final Optional<Complete> latest;
  private final PartlyReceivedMemberChanges assembly;
  private final Optional<L1Position> position;
  private final Hash changeHash;
  private final Hash transferHash;

  MembersState(
      Base base,
      long number,
      long link,
      Optional<Complete> latest,
      PartlyReceivedMemberChanges assembly) {
    this(base, number, link, latest, assembly, Optional.empty());
  }

  private MembersState(
      Base base,
      long number,
      long link,
      Optional<Complete> latest,
      PartlyReceivedMemberChanges assembly,
      Optional<L1Position> position) {
    this.position = position;
    this.base = base;
    this.number = number;
    this.link = link;
    this.latest = latest;
    this.assembly = assembly;
    this.changeHash =
        latest.map(found -> found.descriptor().hash(base.membership())).orElse(Hash.ZERO);
    this.transferHash = assembly.hash();
  }

  static MembersState of(Genesis genesis, ChainFormat format) {
    AtomicReference<@Nullable Roster> cache = new AtomicReference<>();
    Supplier<Roster> first =
        () ->
            Objects.requireNonNull(cache.updateAndGet(it -> it == null ? Roster.of(genesis) : it));
    Base base = new Base(format, Membership.of(genesis), first, first, List.of());
    return new MembersState(base, 0, 0, Optional.empty(), PartlyReceivedMemberChanges.NONE);
  }

  Base base() {
    return base;
  }

  Membership membership() {
    return base.membership();
  }

  Roster roster() {
    return base.roster().get();
  }

  /** Returns the sequence number of the latest approved change, or 0. */
  long number() {
    return number;
  }

  /**
   * Returns the epoch's latest membership change that is completely on chain. It may name the
   * current members, which cancels earlier changes.
   */
  Optional<Complete> latest() {
    return latest;
  }

  /**
   * Returns the epoch's latest complete change, if it raises the limits or names a committee other
   * than the current one.
   */
  Optional<Complete> due() {
    return latest.filter(found ->
        found.descriptor().limits().isPresent()
            || !found.roster().committee().equals(membership().committee()));
  }

  /** Returns the limits to which the change that is due raises those of a block. */
  Optional<BlockLimits> dueLimits() {
    return latest.flatMap(found -> found.descriptor().limits());
  }

  /**
   * Returns the current members, followed by the next ones if an approved change is on chain but
   * not yet in effect.
   */
  List<Roster> rosters() {
    return due().map(next -> List.of(roster(), next.roster())).orElseGet(() -> List.of(roster()));
  }

  PartlyReceivedMemberChanges transfer() {
    return assembly;
  }

  /**
   * Returns how far the chain has followed L1; empty before the first batch of L1 messages, and in
   * formats other than {@code BLOCK_TREE}.
   */
  Optional<L1Position> position() {
    return position;
  }

  /**
   * Returns this state with the L1 position (how far the chain has followed L1) from a block's
   * header, which {@link L1EntryInclusionRules} validates. A header without a position changes
   * nothing. After the first L1 batch, only the engine's own empty blocks have such a header.
   */
  MembersState at(Block block) {
    return at(HeaderPart.position(base.format(), block.header()));
  }

  MembersState at(Optional<L1Position> named) {
    return named.isEmpty() || named.equals(position)
        ? this
        : new MembersState(base, number, link, latest, assembly, named);
  }

  /** Returns whether no header of this epoch has carried any part of a membership change. */
  boolean isUntouched() {
    return link == membership().root().height().value();
  }

  // ---------------------------------------------------------------- building

  /**
   * Returns the membership data for a header that carries no part of a change: a summary of this
   * state, or no bytes if none is needed yet.
   */
  Bytes repeated() {
    return isUntouched() && base.format() != ChainFormat.GENERAL
        ? Bytes.EMPTY
        : summary(link, Optional.empty()).encoded();
  }

  HeaderPart.Summary summary(long previous, Optional<Installment> installment) {
    return new HeaderPart.Summary(number, previous, changeHash, transferHash, installment);
  }

  /** Returns the application's part of a header that ends the epoch. */
  Bytes ending(NextEpoch next) {
    if (next.raisedLimits().isPresent() && !next.raisedLimits().equals(dueLimits())) {
      throw ChangeException.invalid("no approved change names the next limits");
    }
    return HeaderPart.Ending.of(number, link, rosterOf(next)).at(position).encoded();
  }

  private Roster rosterOf(NextEpoch next) {
    return latest.map(Complete::roster).stream()
        .filter(named -> named.committee().equals(next.committee()))
        .findAny()
        .or(() -> Optional.of(roster()).filter(same -> same.committee().equals(next.committee())))
        .orElseThrow(() -> ChangeException.invalid("no approved change names the next committee"));
  }

  /**
   * Returns the membership data for a header that carries the next part of a verified change. A
   * large change is spread over several headers.
   */
  Bytes carrying(Change change, int proposer, long timeMillis) {
    Installment installment = nextInstallment(change, proposer);
    return with(installment, proposer, link, timeMillis, null)
        .summary(link, Optional.of(installment))
        .encoded();
  }

  private Installment nextInstallment(Change change, int proposer) {
    ChangeDescriptor descriptor = change.descriptor();
    Optional<PartlyReceivedMemberChanges.PartialChange> arriving = assembly.arriving(descriptor);
    if (arriving.isPresent()) {
      return Installment.of(change, List.of(), arriving.get().seats().size());
    }
    Committee committee = membership().committee();
    SignerSet counted = assembly.signers(proposer, descriptor);
    long stake = committee.weightOf(counted);
    int full = Installment.full(change.approvals());
    List<ChangeApproval> more = new ArrayList<>();
    for (ChangeApproval approval : change.approvals()) {
      if (stake < committee.quorum()
          && more.size() < full
          && !counted.contains(approval.member())) {
        more.add(approval);
        stake += committee.member(approval.member()).stake();
      }
    }
    return stake < committee.quorum()
        ? Installment.ofApprovals(descriptor, more)
        : Installment.of(change, more, 0);
  }

  // ---------------------------------------------------------------- applying

  /**
   * Validates the membership data of a proposed block, and returns the state after it. The caller
   * adds the L1 position with {@link #at}.
   *
   * @param isFallback whether this {@linkplain ChainFormat#isFallback may be} an empty block that
   *     the engine has built in place of the application. Only such a block may omit the header's
   *     summary of this state, and no snapshot is taken at it
   */
  MembersState validate(Block block, boolean isFallback, Verifier verifier) {
    if (isFallback && !ChainFormat.isBare(block.header())) {
      throw ChangeException.invalid("a block that repeats its parent's state must change nothing");
    }
    if (!isFallback && !isUntouched() && base.format().isSilent(block.header())) {
      throw ChangeException.invalid("the header must repeat the number and hash of the change");
    }
    return after(block, verifier);
  }

  /** Returns the state after a decided block, whose signatures a quorum has verified. */
  MembersState apply(Block block) {
    return after(block, null).at(block);
  }

  /**
   * Returns the state after a block. If the verifier is null, keys and signatures are not verified.
   */
  private MembersState after(Block block, @Nullable Verifier verifier) {
    BlockHeader header = block.header();
    if (header.end().isPresent()) {
      requirePart(block, at(block).ending(header.end().get()));
      return begin(block, number, rosterOf(header.end().get()));
    }
    if (base.format().isSilent(header)) {
      return this;
    }
    Optional<Installment> installment;
    try {
      installment =
          HeaderPart.summary(base.format(), block, membership().committee().size())
              .flatMap(HeaderPart.Summary::installment);
    } catch (DecodeException e) {
      throw ChangeException.invalid(String.valueOf(e.getMessage()));
    }
    if (installment.isEmpty()) {
      requirePart(block, repeated());
      return this;
    }
    int proposer = membership().leader(block.view()).index();
    MembersState next =
        with(
            installment.get(),
            proposer,
            block.height().value(),
            header.timestampMillis(),
            verifier);
    requirePart(block, next.summary(link, installment).encoded());
    return next;
  }

  private void requirePart(Block block, Bytes expected) {
    if (!base.format().membersData(block.header()).equals(expected)) {
      throw ChangeException.invalid("the header's application data does not match the members");
    }
  }

  /** Returns the initial state of the next epoch, given the current epoch's last block. */
  MembersState begin(Block ending, long lastNumber, Roster next) {
    List<Roster> unlisted = new ArrayList<>(base.unlisted());
    if (next.seats().size() > HeaderPart.Ending.MAX_LISTED) {
      unlisted.add(next);
    }
    return new MembersState(
            new Base(
                base.format(),
                membership().next(ending),
                () -> next,
                base.first(),
                List.copyOf(unlisted)),
            lastNumber,
            ending.height().value(),
            Optional.empty(),
            PartlyReceivedMemberChanges.NONE)
        .at(ending);
  }

  private MembersState with(
      Installment installment,
      int proposer,
      long height,
      long timeMillis,
      @Nullable Verifier verifier) {
    ChangeDescriptor descriptor = installment.descriptor();
    descriptor.requireUnexpired(timeMillis);
    requirePossibleLimits(descriptor);
    Optional<PartlyReceivedMemberChanges.PartialChange> begun = assembly.arriving(descriptor);
    if (begun.isPresent()) {
      if (!installment.approvals().isEmpty() || installment.seats().isEmpty()) {
        throw ChangeException.invalid("an approved change must continue with members only");
      }
      return withSeats(installment, assembly, begun.get(), height, verifier);
    }
    requireNext(descriptor);
    Committee committee = membership().committee();
    SignerSet counted = assembly.signers(proposer, descriptor);
    SignerSet added = ChangeApproval.signers(installment.approvals());
    SignerSet all = counted.union(added);
    boolean isQuorum = committee.weightOf(all) >= committee.quorum();
    boolean isFull =
        added.size() == Installment.full(installment.approvals())
            && installment.equals(Installment.ofApprovals(descriptor, installment.approvals()));
    if (counted.intersects(added) || !(isQuorum || isFull)) {
      throw new ChangeException("too_few_approvals", "the change has too few distinct approvals");
    }
    if (verifier != null) {
      Hash hash = descriptor.hash(membership());
      ChangeApproval.verify(
          installment.approvals(),
          committee,
          Statement.approval(membership().domain(), membership().epoch(), hash),
          verifier);
    }
    if (!isQuorum) {
      PartlyReceivedMemberChanges tallied =
          assembly.with(proposer, new PartlyReceivedMemberChanges.Tally(descriptor, all));
      return new MembersState(base, number, height, latest, tallied);
    }
    PartlyReceivedMemberChanges.PartialChange approved =
        new PartlyReceivedMemberChanges.PartialChange(descriptor, List.of(), descriptor.roster());
    return withSeats(installment, PartlyReceivedMemberChanges.NONE, approved, height, verifier);
  }

  private MembersState withSeats(
      Installment installment,
      PartlyReceivedMemberChanges others,
      PartlyReceivedMemberChanges.PartialChange before,
      long height,
      @Nullable Verifier verifier) {
    ChangeDescriptor descriptor = installment.descriptor();
    PartlyReceivedMemberChanges.PartialChange arriving = before.with(installment);
    if (verifier != null) {
      roster().verifyNew(installment.seats(), verifier);
    }
    if (!arriving.isComplete()) {
      return new MembersState(
          base, descriptor.number(), height, latest, others.with(Optional.of(arriving)));
    }
    Roster next = new Roster(arriving.seats());
    requirePossible(membership(), roster(), next);
    // In the GENERAL format, drop a withdrawal (a change to the current members), so that snapshots
    // need not store it.
    boolean isDropped =
        base.format() == ChainFormat.GENERAL
            && next.equals(roster())
            && descriptor.limits().isEmpty();
    return new MembersState(
        base,
        descriptor.number(),
        height,
        isDropped ? Optional.empty() : Optional.of(new Complete(descriptor, next)),
        others.with(Optional.empty()));
  }

  /** Throws unless a change is for this network and epoch. */
  void requireEpoch(Change change) {
    Membership membership = membership();
    Hash genesis = membership.domain().genesis();
    if (!change.domain().genesis().equals(genesis)) {
      throw new ChangeException(
          "another_network",
          "the change is for another network: its genesis is %s, and this node's is %s"
              .formatted(change.domain().genesis(), genesis));
    }
    int order = change.epoch().compareTo(membership.epoch());
    if (order < 0) {
      throw new ChangeException(
          "replayed",
          ("the change is for epoch %s, which has already ended, and cannot be replayed in epoch"
                  + " %s: %s")
              .formatted(
                  change.epoch(),
                  membership.epoch(),
                  change.next().equals(roster())
                          && change.limits().map(membership.limits()::covers).orElse(true)
                      ? "the network already has the %s that it names, so there is nothing to do"
                          .formatted(change.limits().isPresent() ? "limits" : "members")
                      : "check the current members, and propose it again if you still want it"));
    }
    if (order > 0) {
      throw new ChangeException(
          "behind",
          "the change is for epoch %s, but this node is still in epoch %s: wait until it catches up"
              .formatted(change.epoch(), membership.epoch()));
    }
    if (!change.domain().equals(membership.domain())
        || !change.current().equals(membership.committee())) {
      throw ChangeException.invalid(
          "the change does not list the members, chain ID and version of epoch %s: propose again"
              .formatted(change.epoch()));
    }
  }

  /** Throws unless a change that no header has carried yet may have this sequence number. */
  void requireNext(ChangeDescriptor descriptor) {
    if (descriptor.number() <= number) {
      throw new ChangeException(
          "replayed",
          ("the change has number %d, but the network has already taken number %d, so it was"
                  + " submitted before or has been replaced: propose and approve a new one")
              .formatted(descriptor.number(), number));
    }
    if (descriptor.number() - number > MAX_JUMP) {
      throw ChangeException.invalid(
          "the change has number %d, but the next one must be from %d to %d"
              .formatted(descriptor.number(), number + 1, number + MAX_JUMP));
    }
  }

  /** Throws if a change names limits, unless it raises them and keeps the members. */
  void requirePossibleLimits(ChangeDescriptor descriptor) {
    descriptor
        .limits()
        .ifPresent(limits -> {
          requireRaise(membership(), limits);
          if (!descriptor.roster().equals(roster().hash())) {
            throw membersAndLimits();
          }
        });
  }

  /** Throws unless the engine would raise an epoch's limits to these. */
  static void requireRaise(Membership membership, BlockLimits next) {
    Optional<String> objection =
        next.equals(membership.limits())
            ? Optional.of("the limits are already " + next)
            : membership.objectionTo(
                membership.nextEpoch(membership.protocolVersion(), membership.committee(), next));
    if (objection.isPresent()) {
      throw ChangeException.impossibleLimits(objection.get());
    }
  }

  /**
   * Returns the refusal of a change of both. An epoch may end with the new members before all of
   * them are ready for the limits, and its end would then drop the approved raise.
   */
  static ChangeException membersAndLimits() {
    return ChangeException.impossibleLimits(
        "one change cannot both change the members and raise the limits: make one after the other");
  }

  /**
   * Throws unless the engine would accept {@code next} as the next epoch's committee, or {@code
   * next} equals {@code current}.
   */
  static void requirePossible(Membership membership, Roster current, Roster next) {
    if (!next.committee().equals(current.committee())) {
      Optional<String> objection =
          membership.objectionTo(NextEpoch.of(membership.protocolVersion(), next.committee()));
      if (objection.isPresent()) {
        throw new ChangeException("impossible_committee", objection.get());
      }
    } else if (!next.equals(current)) {
      throw new ChangeException(
          "impossible_committee",
          "an address can change only together with a key, a stake or the order of the members");
    }
  }
}
