package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.crypto.Verifier;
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
 * The state's records of the committee that the state machine has chosen, and of the members'
 * approvals of a new one.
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

  void name(Committee next) {
    state.set(KeySpace.COMMITTEE.prefix(), Optional.of(encode(next)));
    state
        .scan(KeySpace.APPROVALS.prefix(), Bytes.EMPTY)
        .forEach(approval -> state.set(approval.getKey(), Optional.empty()));
  }

  /**
   * Records a member's approval of a committee, stores it as the chosen next committee once a
   * quorum has approved it, and returns whether it is now the chosen one. Approvals are keyed by
   * the member's index, so those of past epochs do not pile up.
   */
  boolean approve(PublicKey client, Committee next) {
    Committee members = current.committee();
    int index =
        members
            .indexOf(client)
            .orElseThrow(
                () -> new IllegalArgumentException("only members can approve, not " + client));
    Hash subject = new CanonicalWriter(256).i64(current.epoch().value()).raw(encode(next)).sha256();
    Optional<Bytes> approval = Optional.of(Bytes.wrap(subject.toByteArray()));
    state.set(approvalOf(index), approval);
    long stake =
        IntStream.range(0, members.size())
            .filter(each -> state.get(approvalOf(each)).equals(approval))
            .mapToLong(each -> members.member(each).stake())
            .sum();
    if (stake >= members.quorum()) {
      name(next);
    }
    return state.get(KeySpace.COMMITTEE.prefix()).equals(Optional.of(encode(next)));
  }

  private static Bytes approvalOf(int member) {
    return KeySpace.APPROVALS.key(Bytes.ofLong(member));
  }
}
