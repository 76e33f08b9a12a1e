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
  /** The protocol version that this library implements. */
  public static final int PROTOCOL_VERSION = 1;

  /** Returns the domain for authentication challenges between a peer and a chain's CDN server. */
  public static SigningDomain ofTransport(long chainId) {
    return new SigningDomain(PROTOCOL_VERSION, chainId, Hash.ZERO);
  }
}
