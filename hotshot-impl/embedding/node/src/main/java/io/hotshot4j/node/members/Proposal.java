package io.hotshot4j.node.members;

import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DaCommittee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.node.internal.NodeAdviceNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Derives the next members or limits from the current ones, and reports what is risky about the
 * result. Each method throws a {@link ChangeException} if its step is impossible. Not thread-safe.
 */
public final class Proposal {
  private final Genesis genesis;
  private final Roster current;
  private final UnaryOperator<PublicKey> convert;
  private final Map<PublicKey, Seat> next = new LinkedHashMap<>();
  private final Membership epoch;
  private BlockLimits limits;
  private boolean namesLimits;

  /** Starts with the current members, protocol version and limits of a network. */
  public Proposal(Genesis genesis, Roster current, int protocolVersion, BlockLimits limits) {
    this(genesis, current, protocolVersion, limits, UnaryOperator.identity());
  }

  /**
   * Starts with the current values. {@code convert} converts each key that the caller gives to the
   * form that the network's signature scheme uses.
   */
  Proposal(
      Genesis genesis,
      Roster current,
      int protocolVersion,
      BlockLimits limits,
      UnaryOperator<PublicKey> convert) {
    // A made-up first epoch is enough, because the rules for the next one depend only on these
    // values.
    this.epoch =
        Membership.of(
            new Genesis(
                genesis.chainId(),
                current.committee(),
                limits.maxTransactions(),
                limits.maxBlockBytes(),
                genesis.availability(),
                protocolVersion,
                Bytes.EMPTY,
                genesis.initialState()));
    this.limits = limits;
    this.convert = convert;
    this.genesis = genesis;
    this.current = current;
    current.seats().forEach(seat -> next.put(seat.key(), seat));
  }

  /** Removes a member. */
  public Proposal remove(PublicKey key) {
    PublicKey converted = convert.apply(key);
    if (current.committee().indexOf(converted).isEmpty()) {
      throw ChangeException.invalid("cannot remove %s: it is not a member".formatted(converted));
    }
    if (next.remove(converted) == null) {
      throw ChangeException.invalid("cannot remove " + converted + " twice: check the keys");
    }
    return this;
  }

  /** Adds a member after the others. */
  public Proposal add(Seat seat) {
    Seat added = new Seat(converted(seat.member()), seat.ethereum());
    if (next.putIfAbsent(added.key(), added) != null) {
      throw ChangeException.invalid(
          current.committee().indexOf(added.key()).isPresent()
              ? "duplicate key: %s is already a member".formatted(added.key())
              : "duplicate key: " + added.key() + " is added twice");
    }
    return this;
  }

  /** Sets the stake of a member that stays or is added. */
  public Proposal stake(Member member) {
    Member converted = converted(member);
    Seat seat = next.get(converted.key());
    if (seat == null) {
      throw ChangeException.invalid(
          "cannot set the stake of %s: it is not in the next committee".formatted(member.key()));
    }
    next.put(converted.key(), new Seat(converted, seat.ethereum()));
    return this;
  }

  /** Raises the size of a block, to at most {@link Genesis#MOST_BLOCK_BYTES}. */
  public Proposal maxBlockBytes(int bytes) {
    return raise(now -> now.withMaxBlockBytes(bytes));
  }

  /**
   * Raises the number of transactions in a block, to at most {@link BlockLimits#MAX_TRANSACTIONS}.
   */
  public Proposal maxTransactions(int count) {
    return raise(now -> now.withMaxTransactions(count));
  }

  private Proposal raise(UnaryOperator<BlockLimits> edit) {
    BlockLimits edited;
    try {
      edited = edit.apply(limits);
    } catch (IllegalArgumentException e) {
      throw ChangeException.impossibleLimits(String.valueOf(e.getMessage()));
    }
    epoch
        .objectionToLimits(edited)
        .ifPresent(why -> {
          throw ChangeException.impossibleLimits(why);
        });
    limits = edited;
    namesLimits = true;
    return this;
  }

  /**
   * Returns the next limits, if the proposal names any. Throws if they are the current ones, which
   * would turn it into a withdrawal, or if it also changes the members.
   */
  public Optional<BlockLimits> limits() {
    if (!namesLimits) {
      return Optional.empty();
    }
    MembersState.requireRaise(epoch, limits);
    if (!keepsMembers()) {
      throw MembersState.membersAndLimits();
    }
    return Optional.of(limits);
  }

  private boolean keepsMembers() {
    return List.copyOf(next.values()).equals(current.seats());
  }

  private Member converted(Member member) {
    return new Member(convert.apply(member.key()), member.stake());
  }

  /** Returns the next members. Throws if the network would refuse them. */
  public Roster roster() {
    if (next.isEmpty()) {
      throw ChangeException.invalid("the next committee would be empty: keep a member, or add one");
    }
    Roster roster = new Roster(List.copyOf(next.values()));
    MembersState.requirePossible(epoch, current, roster);
    return roster;
  }

  /**
   * Returns the sequence number for the change. A withdrawal (a change that keeps the current
   * members and limits, to cancel earlier changes) gets the highest that the network accepts, so
   * that it supersedes every change that could be submitted now, whether or not a node has seen it,
   * and also if that change gets into a block first.
   *
   * @param last the {@linkplain ChangeStatus#lastNumber latest number in a block}
   * @param held the number of the change that the node {@linkplain ChangeStatus#held holds}, or 0
   */
  public long number(long last, long held) {
    return keepsMembers() && !namesLimits ? last + MembersState.MAX_JUMP : Math.max(last, held) + 1;
  }

  /**
   * Returns warnings about the risks of this next roster, for the members to read before they
   * approve.
   */
  public List<String> warnings(Roster roster) {
    List<String> warnings = new ArrayList<>();
    int before = current.toleratedFaults();
    int after = roster.toleratedFaults();
    if (after < before) {
      warnings.add(
          "the next committee tolerates fewer faults: %d failed members instead of %d"
              .formatted(after, before));
    }

    if (current.ethereum().canSign() && !roster.ethereum().canSign()) {
      warnings.add(
          "the next members with an Ethereum address are not a quorum, so contracts on L1 would"
              + " stop following this network permanently; use entries from "
              + NodeAdviceNames.MEMBER_ENTRY);
    }
    if (genesis.availability().isDispersed()
        && !keepers(roster.committee()).containsAll(keepers(current.committee()))) {
      warnings.add(
          "members leave the DA committee: keep them running until the others have every payload");
    }
    return warnings;
  }

  private Set<PublicKey> keepers(Committee committee) {
    return IntStream.of(DaCommittee.of(committee, genesis.availability()).members().indices())
        .mapToObj(index -> committee.member(index).key())
        .collect(Collectors.toSet());
  }
}
