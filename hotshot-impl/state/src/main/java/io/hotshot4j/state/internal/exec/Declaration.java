package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.state.internal.wire.Envelope;

/**
 * A member's statement about the next switch. It is a request without calls, whose sequence number
 * says what it declares. The request table records it like any other, so it needs no rule that an
 * older release lacks. Declarations count together if they have the same expiry, so they lapse
 * unless members renew them.
 */
public enum Declaration {
  /** The member has the next version of the machine. All members must declare this. */
  READY(0x6873_7265),

  /** The member's operator consents to the switch. A quorum must declare this. */
  APPROVED(0x6873_6170);

  private static final long PERIOD_MILLIS = 30_000;

  private final long tag;

  Declaration(long tag) {
    this.tag = tag;
  }

  /** Returns the sequence number that declares this about the switch after a regime. */
  public long sequence(Regime current) {
    return tag << Integer.SIZE | current.next().machineVersion();
  }

  /** Returns the expiry of the declarations that are made at this time. */
  public static long expiry(long nowMillis) {
    return (nowMillis / PERIOD_MILLIS + 2) * PERIOD_MILLIS;
  }

  /**
   * Returns whether a request, which the state has recorded, completes the declarations for a
   * switch.
   */
  static boolean completesSwitch(
      Envelope request, Overlay state, Regime current, Committee members) {
    boolean isApproval = request.sequence() == APPROVED.sequence(current);
    boolean isReadiness = request.sequence() == READY.sequence(current) && current.rules() > 1;
    if (!isApproval && !isReadiness
        || current.isMigrating()
        || !request.calls().isEmpty()
        || request.expiry() % PERIOD_MILLIS != 0
        || members.indexOf(request.client()).isEmpty()) {
      return false;
    }
    long missing = 0;
    for (Member member : members.members()) {
      Hash id = Envelope.barrierId(member.key(), request.sequence(), request.expiry());
      if (state.get(RequestTable.key(request.expiry(), id)).isEmpty()) {
        missing += member.stake();
        if (isReadiness || members.totalStake() - missing < members.quorum()) {
          return false;
        }
      }
    }
    return true;
  }
}
