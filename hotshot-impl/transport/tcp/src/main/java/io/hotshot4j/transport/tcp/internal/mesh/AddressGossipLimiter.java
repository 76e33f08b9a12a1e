package io.hotshot4j.transport.tcp.internal.mesh;

/** Limits the work that the exchange of addresses with one peer causes. Event loop only. */
final class AddressGossipLimiter {
  /** The maximum number of the peer's address records that are verified per period. */
  static final int MAX_VERIFIED = 32;

  static final long PERIOD_NANOS = 1_000_000_000L;

  /** The revision of the address book that the peer has been sent. */
  long toldRevision;

  private long periodNanos;
  private int verified;
  private boolean hasSkipped;
  private boolean isAsked;
  private boolean hasRepeated;

  AddressGossipLimiter(long now) {
    this.periodNanos = now;
  }

  /** Returns whether to verify another record. If not, the peer is asked for it again later. */
  boolean mayVerify() {
    if (verified == MAX_VERIFIED) {
      hasSkipped = true;
      return false;
    }
    verified++;
    return true;
  }

  /**
   * Notes the peer's request to be sent all address records again. It is granted at most once per
   * second.
   */
  void onRequest() {
    isAsked = true;
  }

  /**
   * Renews the limits once per second. Returns whether to ask the peer to resend its address
   * records, because some were skipped at the verification limit.
   */
  boolean tick(long now) {
    boolean asks = false;
    if (now - periodNanos >= PERIOD_NANOS) {
      asks = hasSkipped;
      periodNanos = now;
      verified = 0;
      hasSkipped = false;
      hasRepeated = false;
    }
    if (isAsked && !hasRepeated) {
      isAsked = false;
      hasRepeated = true;
      toldRevision = 0;
    }
    return asks;
  }
}
