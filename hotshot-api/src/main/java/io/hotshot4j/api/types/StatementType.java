package io.hotshot4j.api.types;

/** The kind of a signed statement. Each code is part of the signed bytes and is never reused. */
public enum StatementType {
  /** A leader proposes a leaf; body: leaf commitment. */
  PROPOSAL(1),
  /** A member votes for a leaf; body: leaf commitment. */
  VOTE(2),
  /** A member times out in a view; body: the view of its highest quorum certificate. */
  TIMEOUT(3),
  /**
   * A member reports what it has signed to a member that lacks the record of its own votes; body:
   * the requester's nonce and index, and the views of the last vote, the last timeout and the
   * highest certificates.
   */
  REPORT(4),
  /**
   * A member of the data availability committee stores a payload; body: payload commitment and VID
   * commitment.
   */
  DA_VOTE(5),
  /**
   * A member reports that it has no evidence that the network has started: it has no record of what
   * it has signed, or one with at most a timeout for view 1; body: the requester's nonce and index,
   * and the view of the last timeout.
   */
  BLANK_REPORT(7),
  /** A peer proves to a CDN server that it holds its key; body: the hash of the challenge. */
  TRANSPORT_CHALLENGE(16),
  /**
   * A member of the current or next committee is ready for the next epoch; body: the hash of that
   * epoch's committee, and the highest protocol version that the member allows.
   */
  READY(6),
  /**
   * A member approves a change of members, or other data; body: a hash that the application
   * defines.
   */
  APPROVAL(17),
  /**
   * A node vouches for something that its transport uses, such as a TLS certificate or an address;
   * body: a hash that the transport defines.
   */
  TRANSPORT_BINDING(18),

  /** A client asks a state machine to execute a request; body: the hash of the request. */
  REQUEST(19),
  /**
   * A member is locked on a certified leaf and has not timed out since; body: leaf commitment. It
   * exists from protocol version 2.
   */
  COMMIT(8);

  private final int code;

  StatementType(int code) {
    this.code = code;
  }

  /** Returns the code that identifies this type in the signed bytes. */
  public int code() {
    return code;
  }
}
