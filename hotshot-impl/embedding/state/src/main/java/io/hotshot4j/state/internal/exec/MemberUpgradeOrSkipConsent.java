package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.internal.wire.SignedRequest;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * A member's on-chain statement that it is ready for or approves an upgrade, or consents to failing
 * an L1 message. A declaration is a request without calls, whose sequence number encodes what it
 * declares. The request table records it like any other, so it needs no rule that an older release
 * lacks. Declarations count together only if they have the same expiry, so they lapse unless
 * members renew them.
 */
public enum MemberUpgradeOrSkipConsent {
  /** The member has the next version of the machine. All members must declare this. */
  READY(0x6873_7265),

  /**
   * The member's operator consents to the next upgrade of the state machine or its rules. A quorum
   * must declare this.
   */
  APPROVED(0x6873_6170);

  private static final long PERIOD_MILLIS = 30_000;

  private static final long RULES_TAG = 0x6873_7275;
  private static final long SKIP_TAG = 0x6866;
  private static final int INDEX_BITS = 48;

  private final long tag;

  MemberUpgradeOrSkipConsent(long tag) {
    this.tag = tag;
  }

  /**
   * Returns the request sequence number that encodes this declaration for the next upgrade after
   * {@code current}. A member declares by submitting an empty request with that number.
   */
  public long sequence(ExecutionVersions current) {
    return tag << Integer.SIZE | current.next().machineVersion();
  }

  /**
   * Returns the sequence number that a member puts in an empty request to consent to this version
   * (3 or later) of the state rules.
   */
  public static long ofRules(int rules) {
    return RULES_TAG << Integer.SIZE | rules;
  }

  /**
   * Returns the sequence number that a member puts in an empty request to consent to marking an L1
   * message as failed without running its handler.
   */
  public static long ofSkip(long index) {
    return SKIP_TAG << INDEX_BITS | Objects.checkIndex(index, 1L << INDEX_BITS);
  }

  /** Returns the expiry of the declarations that are made at this time. */
  public static long expiry(long nowMillis) {
    return (nowMillis / PERIOD_MILLIS + 2) * PERIOD_MILLIS;
  }

  /**
   * Returns whether this request, which the state has recorded, triggers the next upgrade: with it,
   * all members have declared that they are ready, or a quorum that it approves.
   */
  static boolean completesSwitch(
      SignedRequest request, WriteOverlay state, ExecutionVersions current, Committee members) {
    boolean isApproval = request.sequence() == APPROVED.sequence(current);
    boolean isReadiness = request.sequence() == READY.sequence(current) && current.rules() > 1;
    return (isApproval || isReadiness)
        && !current.isMigrating()
        && completes(
            request, state, members, isReadiness ? members.totalStake() : members.quorum());
  }

  /**
   * Returns the index of an L1 message if this request, which the state has recorded, completes a
   * quorum's consent to failing that message.
   */
  static OptionalLong completedSkip(
      SignedRequest request, WriteOverlay state, ExecutionVersions current, Committee members) {
    return current.hasThirdRules()
            && request.sequence() >>> INDEX_BITS == SKIP_TAG
            && completes(request, state, members, members.quorum())
        ? OptionalLong.of(request.sequence() - ofSkip(0))
        : OptionalLong.empty();
  }

  /** Returns whether a block with this parent state, time and members may switch to these rules. */
  public static boolean allowRules(int rules, Trie parent, long millis, Committee members) {
    ExecutionVersions current = ExecutionVersions.of(parent);
    return rules > Math.max(2, current.rules())
        && !current.isMigrating()
        && LongStream.of(expiry(millis), expiry(millis) - PERIOD_MILLIS)
            .anyMatch(
                expiry -> reach(ofRules(rules), expiry, parent::get, members, members.quorum()));
  }

  private static boolean completes(
      SignedRequest request, WriteOverlay state, Committee members, long stake) {
    return request.calls().isEmpty()
        && request.expiry() % PERIOD_MILLIS == 0
        && members.indexOf(request.client()).isPresent()
        && reach(request.sequence(), request.expiry(), state::get, members, stake);
  }

  private static boolean reach(
      long sequence,
      long expiry,
      Function<Bytes, Optional<Bytes>> state,
      Committee members,
      long stake) {
    long possible = members.totalStake();
    for (Member member : members.members()) {
      Hash id = SignedRequest.barrierId(member.key(), sequence, expiry);
      if (state.apply(ExecutedRequestTable.key(expiry, id)).isEmpty()) {
        possible -= member.stake();
        if (possible < stake) {
          return false;
        }
      }
    }
    return true;
  }
}
