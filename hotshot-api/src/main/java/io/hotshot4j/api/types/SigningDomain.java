package io.hotshot4j.api.types;

/**
 * Separates one network's signatures from those of all other networks.
 *
 * @param protocolVersion the version of the rules and encodings
 * @param chainId the network's chain ID
 * @param genesis the hash of the {@link Genesis}; {@link Hash#ZERO} only for transport challenges,
 *     which are answered before the genesis is known
 */
public record SigningDomain(int protocolVersion, long chainId, Hash genesis) {
  /**
   * The first protocol version. A transport's authentication challenges are always signed in it.
   */
  public static final int FIRST_VERSION = 1;

  /** The protocol version that adds commit votes. */
  public static final int COMMIT_VOTES_VERSION = 2;

  /**
   * The protocol version in which a network with a DA committee can post decided states to L1, read
   * messages from L1 and prune blocks.
   */
  public static final int DA_SETTLEMENT_VERSION = 3;

  /** The protocol version in which the end of an epoch can raise the limits of a block. */
  public static final int LIMITS_VERSION = 4;

  /** The newest protocol version, in which a new network starts. */
  public static final int NEWEST_VERSION = LIMITS_VERSION;

  /**
   * Returns the highest protocol version that this release implements. To rehearse an upgrade, the
   * system property {@code hotshot4j.test.protocolVersion} adds versions up to its value, which
   * differ from the newest only in their signing domain. Never set it in production: a later
   * release gives those versions other rules.
   */
  public static int highestVersion() {
    return Math.max(NEWEST_VERSION, Integer.getInteger("hotshot4j.test.protocolVersion", 0));
  }

  /** Returns whether commit votes and commit certificates are valid in this domain. */
  public boolean hasCommitVotes() {
    return protocolVersion >= COMMIT_VOTES_VERSION;
  }

  /** Returns the domain for authentication challenges between a peer and a chain's CDN server. */
  public static SigningDomain ofTransport(long chainId) {
    return new SigningDomain(FIRST_VERSION, chainId, Hash.ZERO);
  }
}
