package io.hotshot4j.transport.cdn;

import io.hotshot4j.support.internal.file.FileDescriptorBudget;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.transport.netty.internal.ConnectionLimiter;

/**
 * Limits on a server's connections. Each client needs 2. At the handshake limit, a new connection
 * replaces the oldest handshake, so a flood of silent connections cannot lock clients out. Two
 * connections per member are reserved for members, and {@code total} grows by 2 for each member
 * beyond the number in the genesis.
 *
 * @param total the maximum number of connections; more than {@code handshakes} plus 2 per member
 * @param perAddress the maximum from one IPv4 address or IPv6 /64 network; at least 2
 * @param handshakes the maximum number of connections that have not registered yet; at least 8. One
 *     address may use an eighth of them.
 */
public record CdnConnectionLimits(int total, int perAddress, int handshakes) {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(CdnConnectionLimits.class);
  private static final int DEFAULT_PER_ADDRESS = 1_024;
  private static final int DEFAULT_HANDSHAKES = 512;
  private static final int DEFAULT_OTHERS = 4_096;

  /** Validates the ranges. */
  public CdnConnectionLimits {
    if (perAddress < 2 || handshakes < 8 || total <= handshakes) {
      throw new IllegalArgumentException(
          "connection limits need perAddress >= 2, handshakes >= 8 and total > handshakes; got %s, %s and %s"
              .formatted(perAddress, handshakes, total));
    }
  }

  /**
   * Returns the defaults: 1,024 connections per address, 512 handshakes, and a total of 4,096 plus
   * the handshakes plus 2 per member. Above 256 members, the limits grow so that all members can
   * connect from one address, each with 2 handshakes at once.
   */
  public static CdnConnectionLimits defaults(int nodes) {
    int handshakes = Math.max(DEFAULT_HANDSHAKES, 2 * nodes);
    int perAddress = Math.max(DEFAULT_PER_ADDRESS, 2 * nodes + DEFAULT_HANDSHAKES);
    return new CdnConnectionLimits(2 * nodes + handshakes + DEFAULT_OTHERS, perAddress, handshakes);
  }

  /**
   * Returns these limits, raised for a committee whose size has grown from {@code nodes} to {@code
   * members}. They are unchanged if it has not grown.
   */
  CdnConnectionLimits grown(int nodes, int members) {
    if (members <= nodes) {
      return this;
    }
    return equals(defaults(nodes))
        ? defaults(members)
        : new CdnConnectionLimits(
            (int) Math.min(Integer.MAX_VALUE, total + 2L * (members - nodes)),
            perAddress,
            handshakes);
  }

  /**
   * Returns these limits, reduced to fit the process's limit on open files, but always leaving 2
   * connections for each member.
   */
  ConnectionLimiter.Limits limits(int members, FileDescriptorBudget files) {
    if (total <= files.forServer()) {
      return new ConnectionLimiter.Limits(total, perAddress, handshakes, handshakes / 8);
    }
    int pending = Math.min(handshakes, Math.max(files.forHandshakes(), 2 * members));
    int allowed = Math.min(total, Math.max(files.forServer(), pending + 2 * members + 1));
    LOG.get()
        .info(
            "the limit of {} open files (ulimit -n) allows {} CDN connections instead of {}",
            files.limit(),
            allowed,
            total);
    return new ConnectionLimiter.Limits(
        allowed, perAddress, pending, Math.min(pending, handshakes / 8));
  }

  void checkFor(int nodes) {
    if (total <= handshakes + 2 * nodes) {
      throw new IllegalArgumentException(
          "the limit of %s connections must exceed %s handshakes plus 2 for each of %s members"
              .formatted(total, handshakes, nodes));
    }
  }
}
