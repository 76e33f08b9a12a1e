package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.state.internal.trie.Trie;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The state's records of the committee and the limits that the state machine has chosen, and of the
 * members' approvals of new ones.
 */
public final class CommitteeTable {
  private final WriteOverlay state;
  private final Membership current;
  private final Verifier keys;
  private final boolean hasMembers;

  CommitteeTable(WriteOverlay state, Membership current, Verifier keys, boolean hasMembers) {
    this.state = state;
    this.current = current;
    this.keys = keys;
    this.hasMembers = hasMembers;
  }

  /**
   * Returns whether the state machine's choice of this next committee would have no effect, because
   * it differs from the current one and only the Members extension changes this network's members.
   */
  boolean isOverridden(Committee next) {
    return hasMembers && !next.equals(current.committee());
  }

  /** Returns the committee that the state machine has chosen in this state, if any. */
  public static Optional<Committee> named(Trie state) {
    return state.get(KeySpace.COMMITTEE.prefix()).map(CommitteeTable::decode);
  }

  /** Returns the limits that the state machine has chosen in this state, if any. */
  public static Optional<BlockLimits> namedLimits(Trie state) {
    return state.get(KeySpace.LIMITS.prefix()).map(CommitteeTable::decodeLimits);
  }

  private static BlockLimits decodeLimits(Bytes encoded) {
    try {
      return BlockLimits.read(new CanonicalReader(encoded));
    } catch (DecodeException e) {
      throw new IllegalStateException("the state names malformed limits", e);
    }
  }

  private static Committee decode(Bytes encoded) {
    try {
      return NextEpoch.read(new CanonicalReader(encoded)).committee();
    } catch (DecodeException e) {
      throw new IllegalStateException("the state names a malformed committee", e);
    }
  }

  private Bytes encode(Committee next) {
    for (Member member : next.members()) {
      if (!keys.isValidKey(member.key())) {
        throw new IllegalArgumentException(member.key() + " is not a valid key for a member");
      }
    }
    return NextEpoch.of(1, next).write(new CanonicalWriter(256)).toBytes();
  }

  private Bytes encode(BlockLimits next) {
    if (hasMembers && !next.equals(current.limits())) {
      throw new IllegalStateException(
          "only the Members extension raises this network's limits; propose the change there");
    }
    current
        .objectionToLimits(next)
        .ifPresent(why -> {
          throw new IllegalArgumentException(why);
        });
    return next.write(new CanonicalWriter(8)).toBytes();
  }

  void name(Committee next) {
    name(Subject.COMMITTEE, encode(next));
  }

  void name(BlockLimits next) {
    name(Subject.LIMITS, encode(next));
  }

  private void name(Subject subject, Bytes value) {
    state.set(subject.named.prefix(), Optional.of(value));
    state
        .scan(subject.approvals.prefix(), Bytes.EMPTY)
        .forEach(approval -> state.set(approval.getKey(), Optional.empty()));
  }

  boolean approve(PublicKey client, Committee next) {
    return approve(indexOf(client), Subject.COMMITTEE, encode(next));
  }

  boolean approve(PublicKey client, BlockLimits next) {
    return approve(indexOf(client), Subject.LIMITS, encode(next));
  }

  private int indexOf(PublicKey client) {
    return current
        .committee()
        .indexOf(client)
        .orElseThrow(() -> new IllegalArgumentException("only members can approve, not " + client));
  }

  /**
   * Records a member's approval of a value, names that value once a quorum has approved it, and
   * returns whether it is now the named one. Approvals are keyed by the member's index, so those of
   * past epochs do not pile up.
   */
  private boolean approve(int member, Subject subject, Bytes value) {
    Committee members = current.committee();
    Hash hash = new CanonicalWriter(256).i64(current.epoch().value()).raw(value).sha256();
    Optional<Bytes> approval = Optional.of(Bytes.wrap(hash.toByteArray()));
    state.set(subject.approvalOf(member), approval);
    long stake =
        IntStream.range(0, members.size())
            .filter(each -> state.get(subject.approvalOf(each)).equals(approval))
            .mapToLong(each -> members.member(each).stake())
            .sum();
    if (stake >= members.quorum()) {
      name(subject, value);
    }
    return state.get(subject.named.prefix()).equals(Optional.of(value));
  }

  /**
   * A setting that the state machine can choose, and where the choice and its approvals are stored.
   */
  private enum Subject {
    COMMITTEE(KeySpace.COMMITTEE, KeySpace.APPROVALS),
    LIMITS(KeySpace.LIMITS, KeySpace.LIMIT_APPROVALS);

    final KeySpace named;
    final KeySpace approvals;

    Subject(KeySpace named, KeySpace approvals) {
      this.named = named;
      this.approvals = approvals;
    }

    Bytes approvalOf(int member) {
      return approvals.key(Bytes.ofLong(member));
    }
  }
}
