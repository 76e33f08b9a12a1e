package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Holds snapshot responses until the loop of {@link SnapshotDownloadCoordinator} reads them: as
 * many as can be requested at once for a member that is being downloaded from, and one for any
 * other. Any thread.
 */
final class ReceivedSnapshotReplies {
  private final Set<PeerId> members;
  private final int maxFrameBytes;

  // Guarded by this.
  private Map<PeerId, List<Bytes>> frames = new LinkedHashMap<>();
  private List<PeerId> sending = List.of();
  private boolean closed;

  ReceivedSnapshotReplies(Set<PeerId> members, WireLimits limits) {
    this.members = members;
    this.maxFrameBytes = limits.controlBytes() + limits.chunkBytes();
  }

  /** Returns whether the frame was kept. */
  boolean add(PeerId from, Bytes frame) {
    return members.contains(from)
        && WireCodec.isSnapshotResponse(frame)
        && frame.length() <= maxFrameBytes
        && keep(from, frame);
  }

  private synchronized boolean keep(PeerId from, Bytes frame) {
    if (closed) {
      return false;
    }
    List<Bytes> queue = frames.computeIfAbsent(from, _ -> new ArrayList<>());
    return queue.size() < (sending.contains(from) ? ChunkRequestWindow.MAX_REQUESTS : 1)
        && queue.add(frame);
  }

  /** Sets the members that are being downloaded from. */
  synchronized void expectChunks(List<PeerId> from) {
    sending = from;
  }

  void drain(BiConsumer<PeerId, Bytes> reader) {
    take().forEach((from, queue) -> queue.forEach(frame -> reader.accept(from, frame)));
  }

  private synchronized Map<PeerId, List<Bytes>> take() {
    Map<PeerId, List<Bytes>> taken = frames;
    frames = new LinkedHashMap<>();
    return taken;
  }

  synchronized void close() {
    closed = true;
    frames.clear();
  }
}
