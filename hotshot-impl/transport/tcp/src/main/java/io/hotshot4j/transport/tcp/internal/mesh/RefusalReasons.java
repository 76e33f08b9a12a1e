package io.hotshot4j.transport.tcp.internal.mesh;

/**
 * The reasons in a close frame that the other end acts on. Peers match the text, so it must not
 * change.
 */
final class RefusalReasons {
  static final String OTHER_GENESIS = "the two nodes have different genesis files";
  static final String OTHER_NODE = "another node than the expected one listens at this address";
  static final String ONLY_MEMBERS = "only members may connect";
  static final String NO_PLACE = " observers has been reached";

  private RefusalReasons() {}
}
