package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.core.verify.PayloadCheck;
import io.hotshot4j.runtime.internal.record.StreamName;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The files of one search for a streamed snapshot. Downloads of the same state share a file. Beside
 * those in use only the longest is kept, also from an earlier search or process.
 */
final class StreamDownloads extends Downloads {
  private final StreamFiles files;
  private final BlockHeight above;
  private final int pieceBytes;
  private final PayloadCheck payloads;
  private final Consumer<String> info;
  private final Runnable onClosed;
  private final Map<Hash, ChunkFile> byId = new LinkedHashMap<>();
  private boolean open;
  private @Nullable ChunkFile rereading;

  StreamDownloads(
      StreamFiles files,
      BlockHeight above,
      int pieceBytes,
      PayloadCheck payloads,
      Consumer<String> info,
      Runnable onClosed) {
    this.files = files;
    this.above = above;
    this.pieceBytes = pieceBytes;
    this.payloads = payloads;
    this.info = info;
    this.onClosed = onClosed;
  }

  @Override
  boolean areResumable() {
    return true;
  }

  /** A verifier cannot be stored, so it is given the stored chunks again. */
  @Override
  boolean prepare() throws IOException {
    if (!open) {
      open = true;
      files.setSearching(true);
      openLongest();
    }
    ChunkFile file = rereading;
    if (file != null && !reread(file)) {
      rereading = null;
      info.accept(
          "found %d bytes of the snapshot at height %d from an earlier download"
              .formatted(file.position(), file.name.height()));
    }
    return rereading != null;
  }

  private void openLongest() throws IOException {
    List<StreamName> names =
        StreamName.list(files.store).stream().filter(StreamName::fetched).toList();
    StreamName longest = null;
    long most = 0;
    for (StreamName name : names) {
      long length = files.store.length(name.toString());
      if (name.height() > above.value() && length > most) {
        longest = name;
        most = length;
      }
    }
    for (StreamName name : names) {
      if (name.equals(longest)) {
        rereading = file(name);
      } else {
        files.discard(name);
      }
    }
  }

  private static boolean reread(ChunkFile file) {
    try {
      file.read();
      return !file.isComplete();
    } catch (IOException e) {
      return false; // The file ends or is damaged here, and the rest is downloaded.
    }
  }

  private ChunkFile file(StreamName name) {
    return byId.computeIfAbsent(StreamOffers.id(name.state()), id -> files.open(name));
  }

  private Hash longest() {
    return byId.entrySet().stream()
        .max(Comparator.comparingLong(each -> each.getValue().position()))
        .map(Map.Entry::getKey)
        .orElse(Hash.ZERO);
  }

  @Override
  SnapshotRequest inquiry() {
    return new SnapshotRequest(longest(), StreamOffers.NO_PIECE);
  }

  @Override
  Optional<String> objectionTo(SnapshotResponse.Offer offer) {
    return offer.hash().equals(StreamOffers.id(offer.block()))
        ? Optional.empty()
        : Optional.of("it is not streamed, but this application's snapshots are");
  }

  @Override
  Download begin(Candidate candidate, long queueNanos, long now) {
    ChunkFile file = file(StreamName.of(true, candidate.offer.block()));
    return new StreamDownload(candidate, file, payloads, pieceBytes, queueNanos, now);
  }

  @Override
  long stored(Candidate candidate) {
    ChunkFile file = byId.get(candidate.offer.hash());
    return file == null ? 0 : file.position();
  }

  @Override
  void retain(List<Download> running) throws IOException {
    Hash longest = longest();
    for (Hash id : List.copyOf(byId.keySet())) {
      if (!id.equals(longest)
          && running.stream().noneMatch(each -> each.candidate.offer.hash().equals(id))) {
        files.discard(Objects.requireNonNull(byId.remove(id)).name);
      }
    }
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
