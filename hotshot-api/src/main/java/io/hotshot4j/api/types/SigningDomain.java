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
  /** The protocol version of a network's first epoch, and of transport challenges. */
  public static final int PROTOCOL_VERSION = 1;

  /**
   * Returns the highest protocol version that this release implements. To rehearse an upgrade, the
   * system property {@code hotshot4j.test.protocolVersion} adds versions up to its value, which
   * differ from version 1 only in their signing domain. Never set it in production: a later release
   * gives those versions other rules.
   */
  public static int highestVersion() {
    return Math.max(PROTOCOL_VERSION, Integer.getInteger("hotshot4j.test.protocolVersion", 0));
  }

  /** Returns the domain for authentication challenges between a peer and a chain's CDN server. */
  public static SigningDomain ofTransport(long chainId) {
    return new SigningDomain(PROTOCOL_VERSION, chainId, Hash.ZERO);
  }
}
