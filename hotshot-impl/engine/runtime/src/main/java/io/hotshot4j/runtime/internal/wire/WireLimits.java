package io.hotshot4j.runtime.internal.wire;

import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.transport.PeerId;

/**
 * The size limits for the parts of a frame in one network.
 *
 * @param payloadBytes the limit for the payloads in a frame together
 * @param controlBytes the limit for a header and the certificates that go with it
 * @param firstPayloadBytes the limit for payloads in the first epoch. Every peer accepts that much,
 *     however far it is behind.
 */
public record WireLimits(int payloadBytes, int controlBytes, int firstPayloadBytes) {
  /**
   * The length of a frame's fixed header, which precedes the envelope (the encoded fields of the
   * message).
   */
  public static final int PREFIX_BYTES = 6;

  /**
   * The bytes of transactions that a node forwards to leaders per view, and the minimum payload
   * capacity of a frame.
   */
  public static final int FORWARD_BYTES = 64 * 1024;

  private static final int MIN_CONTROL_BYTES = 64 * 1024;
  private static final int MAX_CONTROL_BYTES = 8 << 20;

  /** The length that no frame exceeds, whatever the limits and the committee of its epoch are. */
  public static final int MAX_RAISED_FRAME_BYTES = Genesis.MOST_BLOCK_BYTES + MAX_CONTROL_BYTES;

  /** Creates the limits of a first epoch. */
  public WireLimits(int payloadBytes, int controlBytes) {
    this(payloadBytes, controlBytes, payloadBytes);
  }

  /** Returns the limits for a genesis and a certificate scheme. */
  public static WireLimits of(Genesis genesis, QuorumScheme quorums) {
    return of(genesis, quorums, genesis.committee().size(), 0);
  }

  /**
   * Returns frame limits that allow for a committee of this size, including its member list in the
   * header of an epoch's last block.
   */
  public static WireLimits of(Genesis genesis, QuorumScheme quorums, int members) {
    return of(genesis, quorums, members, (long) members * (PeerId.MAX_LENGTH + 16));
  }

  private static WireLimits of(Genesis genesis, QuorumScheme quorums, int members, long endBytes) {
    // A timeout carries at most a certificate, a timeout certificate and the certificate in that;
    // a timeout certificate splits its signers into groups, each with a bitmap of its own.
    long certificates =
        4L * (quorums.maxProofLength(members) + 128) + (long) members * (members / 8 + 32);
    long control =
        Math.max(MIN_CONTROL_BYTES, certificates + BlockHeader.MAX_APPLICATION_BYTES + endBytes);
    return new WireLimits(
        Math.max(genesis.maxBlockBytes(), FORWARD_BYTES),
        (int) Math.min(control, MAX_CONTROL_BYTES));
  }

  /** Returns these limits, raised as far as blocks of this size need. */
  public WireLimits allowingBlocksOf(int maxBlockBytes) {
    return new WireLimits(Math.max(payloadBytes, maxBlockBytes), controlBytes, firstPayloadBytes);
  }

  /** Returns the lowest limits that allow all frames of these and of the other limits. */
  WireLimits allowing(WireLimits other) {
    return new WireLimits(
        Math.max(payloadBytes, other.payloadBytes),
        Math.max(controlBytes, other.controlBytes),
        firstPayloadBytes);
  }

  /** Returns the maximum length of a frame. */
  public int frameBytes() {
    return payloadBytes + controlBytes;
  }

  /**
   * Returns the size in bytes of a snapshot chunk. Each frame carries one chunk, and only the last
   * may be shorter. The size never changes, because both ends must agree on it.
   */
  public int chunkBytes() {
    return Math.min(SnapshotResponse.MAX_CHUNK_BYTES, firstPayloadBytes);
  }

  int envelopeBytes(FrameKind kind) {
    // The envelope of a range response holds the block headers, and may use all of the frame that
    // the payloads leave free.
    int bytes = kind == FrameKind.RANGE_RESPONSE ? frameBytes() : controlBytes;
    return bytes - PREFIX_BYTES;
  }

  int tailBytes(FrameKind kind) {
    if (kind == FrameKind.SNAPSHOT_RESPONSE) {
      return chunkBytes();
    }
    if (kind == FrameKind.VID_SHARE) {
      // The shares of a member with a large stake can be longer than the payload.
      return frameBytes();
    }
    return kind.hasTail ? payloadBytes : 0;
  }
}
