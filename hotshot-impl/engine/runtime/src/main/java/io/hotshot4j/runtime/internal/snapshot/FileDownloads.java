package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.core.verify.PayloadCheck;
import io.hotshot4j.runtime.internal.record.SnapshotFileName;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * Manages the downloaded files of one search for a streamed snapshot. Downloads of the same state
 * share a file. Among unused files, those offered by the most stake are kept first, and then the
 * newer ones. A file's length does not count, because a faulty member can send most of an obsolete
 * state.
 */
final class FileDownloads extends SnapshotDownloads {
  private static final int MAX_FILES = 3;

  private final SnapshotChunkFileStore files;
  private final BlockHeight above;
  private final int pieceBytes;
  private final PayloadCheck payloads;
  private final Consumer<String> info;
  private final Consumer<String> trouble;
  private final Runnable onClosed;
  private final Map<Hash, ChunkFile> byId = new LinkedHashMap<>();
  private final ArrayDeque<ChunkFile> rereading = new ArrayDeque<>();

  /** The files that no download uses, the first to be deleted first. */
  private final ArrayDeque<ChunkFile> idle = new ArrayDeque<>();

  private boolean open;
  private boolean warned;
  private int inquiries;

  FileDownloads(
      SnapshotChunkFileStore files,
      BlockHeight above,
      int pieceBytes,
      PayloadCheck payloads,
      Consumer<String> info,
      Consumer<String> trouble,
      Runnable onClosed) {
    this.files = files;
    this.above = above;
    this.pieceBytes = pieceBytes;
    this.payloads = payloads;
    this.info = info;
    this.trouble = trouble;
    this.onClosed = onClosed;
  }

  @Override
  boolean areResumable() {
    return true;
  }

  /**
   * Feeds one chunk of an earlier partial download to a new verifier, and returns whether more
   * remain. The chunks must be read again because a verifier's state cannot be stored.
   */
  @Override
  boolean prepare() throws IOException {
    if (!open) {
      open = true;
      files.setSearching(true);
      openStored();
    }
    ChunkFile file = rereading.peek();
    if (file != null && !reread(file)) {
      rereading.remove();
      info.accept(
          "found %d bytes of the snapshot at height %d from an earlier download"
              .formatted(file.position(), file.name().height()));
    }
    return !rereading.isEmpty();
  }

  /**
   * Queues the downloads left by an earlier search or process for rereading, and deletes obsolete
   * and duplicate ones. The members' offers will show which of the rest are useful.
   */
  private void openStored() throws IOException {
    List<SnapshotFileName> names =
        files.list().stream()
            .filter(SnapshotFileName::fetched)
            .sorted(Comparator.comparingLong(SnapshotFileName::height).reversed())
            .toList();
    for (SnapshotFileName name : names) {
      if (name.height() > above.value()
          && !byId.containsKey(StreamedSnapshotServer.id(name.state()))) {
        rereading.add(file(name));
      } else {
        files.discard(name);
      }
    }
  }

  private static boolean reread(ChunkFile file) {
    try {
      file.read();
      return !file.isComplete();
    } catch (IOException _) {
      return false; // The file ends or is damaged here, and the rest is downloaded.
    }
  }

  private ChunkFile file(SnapshotFileName name) {
    return byId.computeIfAbsent(StreamedSnapshotServer.id(name.state()), _ -> files.open(name));
  }

  /**
   * Returns a request that asks whether a member has a snapshot that this node has partly
   * downloaded, cycling through those snapshots. A member with a newer snapshot may still hold one
   * of them.
   */
  @Override
  SnapshotRequest inquiry() {
    List<Hash> ids = List.copyOf(byId.keySet());
    Hash id = ids.isEmpty() ? Hash.ZERO : ids.get(Math.floorMod(inquiries++, ids.size()));
    return new SnapshotRequest(id, StreamedSnapshotServer.NO_PIECE);
  }

  @Override
  Optional<String> objectionTo(SnapshotResponse.Offer offer) {
    if (!offer.hash().equals(StreamedSnapshotServer.id(offer.block()))) {
      return Optional.of("it is not streamed, but this application's snapshots are");
    }
    // Counts the files downloaded so far as available space: each is either part of the offered
    // snapshot, or can be deleted to make space for it.
    long stored = byId.values().stream().mapToLong(ChunkFile::position).sum();
    long length = offer.length() * StreamedSnapshotServer.LENGTH_UNIT;
    Optional<String> shortage;
    try {
      shortage = files.shortage(length, length - stored);
    } catch (IOException e) {
      throw new UncheckedIOException(FailureText.describe(e), e);
    }
    if (shortage.isPresent() && !warned) {
      warned = true;
      trouble.accept(
          "cannot download the snapshot at height "
              + offer.block().height()
              + ": "
              + shortage.get());
    }
    return shortage;
  }

  @Override
  SnapshotDownload begin(SnapshotOfferingPeer candidate, long queueNanos, long now) {
    ChunkFile file = file(SnapshotFileName.of(true, candidate.offer().block()));
    return new FileDownload(candidate, file, this::makeRoom, payloads, pieceBytes, queueNanos, now);
  }

  @Override
  long stored(SnapshotOfferingPeer candidate) {
    ChunkFile file = byId.get(candidate.offer().hash());
    return file == null ? 0 : file.position();
  }

  @Override
  void retain(List<SnapshotDownload> running, ToLongFunction<Hash> offering) throws IOException {
    Map<Hash, ChunkFile> unused = new LinkedHashMap<>(byId);
    running.forEach(each -> unused.remove(each.candidate().offer().hash()));
    idle.clear();
    unused.values().stream()
        .sorted(
            Comparator.comparing((ChunkFile file) -> file.position() > 0)
                .thenComparingLong(file -> offering.applyAsLong(file.name().state()))
                .thenComparingLong(file -> file.name().height()))
        .forEach(idle::add);
    while (byId.size() > MAX_FILES || !idle.isEmpty() && idle.element().position() == 0) {
      delete(idle.remove());
    }
  }

  private void makeRoom(long length, long missing) throws IOException {
    while (!idle.isEmpty() && files.shortage(length, missing).isPresent()) {
      delete(idle.remove());
    }
  }

  private void delete(ChunkFile file) throws IOException {
    byId.remove(StreamedSnapshotServer.id(file.name().state()));
    files.discard(file.name());
  }

  @Override
  void close() {
    if (open) {
      open = false;
      files.setSearching(false);
      onClosed.run();
    }
  }
}
