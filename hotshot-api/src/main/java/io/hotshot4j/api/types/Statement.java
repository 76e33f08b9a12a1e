package io.hotshot4j.api.types;

/**
 * A message to be signed. Its encoding prefixes the body with a tag, protocol version, chain ID,
 * genesis hash, type, epoch and view, so a signature cannot be replayed in another context.
 *
 * @param domain the network's signing domain
 * @param type the kind of statement
 * @param epoch the epoch whose committee counts the statement
 * @param view the view that the statement refers to
 * @param body the content, whose length is fixed by the type
 */
public record Statement(
    SigningDomain domain, StatementType type, Epoch epoch, View view, Bytes body) {
  private static final String TAG = "hotshot4j/statement";

  /** Returns the bytes to sign. */
  public Bytes encoded() {
    return CanonicalWriter.tagged(TAG, 61 + body.length())
        .i32(domain.protocolVersion())
        .i64(domain.chainId())
        .hash(domain.genesis())
        .u8(type.code())
        .i64(epoch.value())
        .i64(view.value())
        .raw(body)
        .toBytes();
  }

  /** Returns a leader's proposal of a leaf. */
  public static Statement proposal(SigningDomain domain, Epoch epoch, View view, Hash leaf) {
    return new Statement(domain, StatementType.PROPOSAL, epoch, view, bodyOf(leaf));
  }

  /** Returns a member's vote for a leaf. */
  public static Statement vote(SigningDomain domain, Epoch epoch, View view, Hash leaf) {
    return new Statement(domain, StatementType.VOTE, epoch, view, bodyOf(leaf));
  }

  /** Returns a member's commit vote for a certified leaf. */
  public static Statement commit(SigningDomain domain, Epoch epoch, View view, Hash leaf) {
    return new Statement(domain, StatementType.COMMIT, epoch, view, bodyOf(leaf));
  }

  /** Returns a member's timeout for a view, with the view of its highest quorum certificate. */
  public static Statement timeout(SigningDomain domain, Epoch epoch, View view, View highQcView) {
    Bytes body = new CanonicalWriter(8).i64(highQcView.value()).toBytes();
    return new Statement(domain, StatementType.TIMEOUT, epoch, view, body);
  }

  /**
   * Returns a DA committee member's vote that it has stored the payload of a view's proposal.
   *
   * @param payload the payload commitment
   * @param vid the commitment to the payload's shares
   */
  public static Statement daVote(
      SigningDomain domain, Epoch epoch, View view, Hash payload, Hash vid) {
    Bytes body = new CanonicalWriter(64).hash(payload).hash(vid).toBytes();
    return new Statement(domain, StatementType.DA_VOTE, epoch, view, body);
  }

  /**
   * Returns a member's progress report for a member that lacks the record of what it has signed,
   * and must learn from which view it may sign.
   *
   * @param nonce the requester's nonce
   * @param requester the requester's member index, or -1 if it is named as a future member
   * @param voted the view of the last vote
   * @param timedOut the view of the last timeout
   * @param highQc the view of the highest quorum certificate
   * @param highTc the view of the highest timeout certificate
   */
  public static Statement report(
      SigningDomain domain,
      Epoch epoch,
      Hash nonce,
      int requester,
      View voted,
      View timedOut,
      View highQc,
      View highTc) {
    Bytes body =
        new CanonicalWriter(68)
            .hash(nonce)
            .i32(requester)
            .i64(voted.value())
            .i64(timedOut.value())
            .i64(highQc.value())
            .i64(highTc.value())
            .toBytes();
    return new Statement(domain, StatementType.REPORT, epoch, View.GENESIS, body);
  }

  /**
   * Returns the report of a member that has no evidence that the network has started.
   *
   * @param nonce the requester's nonce
   * @param requester the requester's member index
   * @param timedOut the view of the last timeout, 0 or 1
   */
  public static Statement blankReport(
      SigningDomain domain, Epoch epoch, Hash nonce, int requester, View timedOut) {
    Bytes body = new CanonicalWriter(44).hash(nonce).i32(requester).i64(timedOut.value()).toBytes();
    return new Statement(domain, StatementType.BLANK_REPORT, epoch, View.GENESIS, body);
  }

  /**
   * Returns the announcement that a member of the current or next committee is ready for the next
   * epoch.
   *
   * @param domain the signing domain of the current epoch
   * @param next the next epoch
   * @param committee its {@linkplain NextEpoch#committeeHash committee hash}
   * @param protocolVersion the highest version that the member allows
   */
  public static Statement ready(
      SigningDomain domain, Epoch next, Hash committee, int protocolVersion) {
    Bytes body = new CanonicalWriter(36).hash(committee).i32(protocolVersion).toBytes();
    return new Statement(domain, StatementType.READY, next, View.GENESIS, body);
  }

  /**
   * Returns a member's approval of a change of members, for applications in which the members
   * decide that. The engine neither signs nor checks it.
   *
   * @param ending the epoch that the change would end
   * @param change the hash of the change, as the application defines it
   */
  public static Statement approval(SigningDomain domain, Epoch ending, Hash change) {
    return new Statement(domain, StatementType.APPROVAL, ending, View.GENESIS, bodyOf(change));
  }

  /** Returns a peer's response to a CDN server's authentication challenge. */
  public static Statement transportChallenge(long chainId, Hash challenge) {
    return new Statement(
        SigningDomain.ofTransport(chainId),
        StatementType.TRANSPORT_CHALLENGE,
        Epoch.FIRST,
        View.GENESIS,
        bodyOf(challenge));
  }

  /**
   * Returns a node's statement that a certificate, session key or address is its own.
   *
   * @param domain the signing domain of the genesis, in every epoch
   * @param subject a hash whose input starts with a tag that names the transport and the purpose
   */
  public static Statement transportBinding(SigningDomain domain, Hash subject) {
    return new Statement(
        domain, StatementType.TRANSPORT_BINDING, Epoch.FIRST, View.GENESIS, bodyOf(subject));
  }

  /**
   * Returns a client's request to a state machine. The engine neither signs nor checks it.
   *
   * @param domain the signing domain of the genesis, in every epoch
   * @param request the hash of the request
   */
  public static Statement request(SigningDomain domain, Hash request) {
    return new Statement(domain, StatementType.REQUEST, Epoch.FIRST, View.GENESIS, bodyOf(request));
  }

  /**
   * Returns a node's statement on data of its application, as {@link
   * io.hotshot4j.api.HotShotNode#sign} signs it. It has the type {@code APPROVAL}, a tagged hash as
   * its body, and view 1. Every other statement of that type has view 0, so the signature cannot be
   * reused as one of them.
   *
   * @param domain the signing domain of the genesis, in every epoch
   * @param purpose separates the application's kinds of data, such as {@code "price"}
   */
  public static Statement application(SigningDomain domain, String purpose, Bytes data) {
    Hash hash =
        CanonicalWriter.tagged("hotshot4j/application-data", 64)
            .bytes(Bytes.ofUtf8(purpose))
            .hash(Sha256.hash(data))
            .sha256();
    return new Statement(
        domain, StatementType.APPROVAL, Epoch.FIRST, View.GENESIS.next(), bodyOf(hash));
  }

  private static Bytes bodyOf(Hash hash) {
    return Bytes.wrap(hash.toByteArray());
  }
}
