package io.hotshot4j.transport.cdn.internal.client;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.cdn.internal.protocol.EpochMessages;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The block sizes that a client carries, and those that its server relays. Thread-safe. */
final class BlockSizes {
  /** The limits of a server that states none, which are those of the genesis. */
  private static final EpochMessages.Limits UNSTATED = new EpochMessages.Limits(0, 0);

  // Written under the lock of this.
  private volatile int ofGenesis = Genesis.DEFAULT_MAX_BLOCK_BYTES;
  private volatile int ofEpoch = ofGenesis;
  private volatile int carried = ofGenesis;

  /** The server's limits, or null while there is no connection. */
  private volatile EpochMessages.@Nullable Limits server;

  synchronized void onGenesis(Genesis genesis) {
    ofGenesis = Math.max(ofGenesis, genesis.maxBlockBytes());
    onEpoch(ofGenesis);
  }

  /** Records the block limit of an epoch that has begun. */
  synchronized void onEpoch(int maxBlockBytes) {
    ofEpoch = Math.max(ofEpoch, maxBlockBytes);
    carry(maxBlockBytes);
  }

  /** Raises the size that the client carries, and returns whether it has risen. */
  synchronized boolean carry(int maxBlockBytes) {
    int before = carried;
    carried = Math.clamp(maxBlockBytes, before, Genesis.MOST_BLOCK_BYTES);
    return carried > before;
  }

  synchronized void onStated(EpochMessages.Limits limits) {
    server = limits;
  }

  /**
   * Records that the server has registered the client. It states its limits before that, if ever.
   */
  synchronized void onRegistered() {
    if (server == null) {
      server = UNSTATED;
    }
  }

  synchronized void onDisconnected() {
    server = null;
  }

  int carried() {
    return carried;
  }

  int maxPayload() {
    return CdnWireFormat.maxPayload(carried);
  }

  /** Returns whether the server accepts a payload of this length now. It disconnects for others. */
  boolean isRelayed(int payloadBytes) {
    EpochMessages.Limits stated = server;
    int blockBytes = Math.max(ofGenesis, stated == null ? 0 : stated.blockBytes());
    return payloadBytes <= CdnWireFormat.maxPayload(blockBytes);
  }

  /** Returns why the server would not relay blocks of this size in an epoch that allows them. */
  Optional<String> problem(int blockBytes) {
    EpochMessages.Limits stated = server;
    if (stated == null) {
      return blockBytes <= ofEpoch
          ? Optional.empty()
          : Optional.of(
              "it is not connected to its CDN server, which must confirm the larger blocks; check"
                  + " that server");
    }
    if (blockBytes <= Math.max(ofGenesis, Math.max(stated.blockBytes(), stated.mostBlockBytes()))) {
      return Optional.empty();
    }
    if (stated.mostBlockBytes() == 0) {
      return Optional.of(
          "its CDN server cannot follow a raise to blocks of %d bytes; upgrade the server to the release that the nodes run"
              .formatted(blockBytes));
    }
    long mebibytes = Math.ceilDiv((long) CdnWireFormat.SERVER_BLOCKS * blockBytes, 1 << 20);
    return Optional.of(
        "its CDN server has too little memory for blocks of %d bytes; restart the server with -XX:MaxDirectMemorySize=%dm or more"
            .formatted(blockBytes, mebibytes));
  }

  /** Returns why the server does not relay the blocks of the latest epoch. */
  Optional<String> presentProblem() {
    return problem(ofEpoch);
  }
}
