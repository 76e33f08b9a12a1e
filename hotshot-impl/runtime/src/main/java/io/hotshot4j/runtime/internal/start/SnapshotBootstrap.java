package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import java.nio.ByteBuffer;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Receives frames while a starting node fetches a snapshot or its last block. It replies at once
 * that it has no snapshot, because in a new network all members ask each other. Other frames are
 * dropped until the node itself listens.
 */
final class SnapshotBootstrap implements InboundHandler {
  /** No request for a snapshot is longer. */
  private static final int MAX_REQUEST_BYTES = 128;

  private final NodeContext node;
  private final BiConsumer<PeerId, Bytes> replies;
  private final Runnable onPeer;
  private volatile @Nullable InboundHandler inside;

  SnapshotBootstrap(NodeContext node, BiConsumer<PeerId, Bytes> replies, Runnable onPeer) {
    this.onPeer = onPeer;
    this.node = node;
    this.replies = replies;
  }

  /** From here on everything goes to the node. */
  void open(InboundHandler network) {
    inside = network;
  }

  @Override
  public Admission onFrame(PeerId from, ByteBuffer frame) {
    InboundHandler network = inside;
    if (network != null) {
      return network.onFrame(from, frame);
    }
    if (frame.remaining() > node.net().codec().limits().frameBytes()) {
      return Admission.BANNED;
    }
    Bytes bytes = Bytes.wrap(frame);
    if (isRequest(bytes)) {
      node.net().outbound().send(from, SnapshotResponse.NONE);
    } else {
      replies.accept(from, bytes);
    }
    return Admission.ACCEPTED;
  }

  private boolean isRequest(Bytes frame) {
    try {
      return frame.length() <= MAX_REQUEST_BYTES
          && node.net().codec().decode(frame) instanceof SnapshotRequest;
    } catch (DecodeException e) {
      return false;
    }
  }

  @Override
  public void onPeer(PeerId peer, boolean present) {
    InboundHandler network = inside;
    if (network != null) {
      network.onPeer(peer, present);
    } else {
      node.net().peers().note(peer, present);
      onPeer.run();
    }
  }
}
