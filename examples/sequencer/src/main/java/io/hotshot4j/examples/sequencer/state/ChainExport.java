package io.hotshot4j.examples.sequencer.state;

import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.examples.sequencer.node.BlockTreeFile;
import io.hotshot4j.examples.sequencer.node.SequencerException;
import io.hotshot4j.runtime.StoredRecords;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

/** Writes the chain in a state directory to a stream. The sequencer may be running. */
public final class ChainExport {
  private final StoredState state;
  private final Progress progress;

  private ChainExport(StoredState state, Progress progress) {
    this.state = state;
    this.progress = progress;
  }

  /**
   * Writes blocks and their proofs, for any node to import.
   *
   * @param from the first height; the lowest stored height if empty
   * @param to the last height; the highest stored height if empty
   * @throws SequencerException if those blocks are missing or unreadable
   */
  public static ChainReport export(
      Path directory, OutputStream out, OptionalLong from, OptionalLong to, Progress progress)
      throws IOException {
    try (StoredState state = StoredState.open(directory)) {
      requireBlocks(state);
      long first = from.orElse(state.first());
      long last = to.orElse(state.last());
      if (first < state.first() || last > state.last() || first > last) {
        throw new SequencerException(
            "%s has blocks %s to %s, not %s to %s"
                .formatted(directory, state.first(), state.last(), first, last));
      }
      ChainFileWriter file =
          new ChainFileWriter(out, ChainFile.Kind.EXPORT, state.genesis(), first, last);
      file.ends(state.epochs(), last);
      // Only who has all blocks from there on can begin with it.
      if (first == state.first() && last == state.last() && state.snapshot().isPresent()) {
        file.snapshot(state.snapshot().get(), BlockTreeFile.read(directory));
      }
      return new ChainExport(state, progress).blocks(file, first, last, false);
    }
  }

  /**
   * Writes a backup, which adds the node's public key, its payload shares and optionally its
   * private key. The safety record is omitted, because a copy is stale as soon as it is written.
   */
  public static ChainReport backup(
      Path directory, OutputStream out, boolean withKey, Progress progress) throws IOException {
    try (StoredState state = StoredState.open(directory)) {
      requireBlocks(state);
      long first = state.first();
      ChainFileWriter file =
          new ChainFileWriter(out, ChainFile.Kind.BACKUP, state.genesis(), first, state.last());
      Optional<StoredRecords.Signed> signed = StoredState.signed(state.storage());
      if (signed.isPresent() && signed.get().key().isPresent()) {
        file.member(signed.get().key().get());
      }
      if (withKey) {
        file.key(Bytes.wrap(key(state.directory().key())));
      }
      file.ends(state.epochs(), state.last());
      Path signatures = state.directory().endSignatures();
      if (Files.exists(signatures)) {
        file.endSignatures(Bytes.wrap(Files.readAllBytes(signatures)));
      }
      if (state.snapshot().isPresent()) {
        file.snapshot(state.snapshot().get(), BlockTreeFile.read(directory));
      }
      for (Bytes block : CertifiedBlocks.toBackUp(state)) {
        file.certified(block);
      }
      return new ChainExport(state, progress).blocks(file, first, state.last(), true);
    }
  }

  private static void requireBlocks(StoredState state) {
    if (state.last() < state.first()) {
      throw new SequencerException(
          state.directory().path() + " has no blocks yet: only key.pem needs a backup");
    }
  }

  private static byte[] key(Path file) throws IOException {
    if (!Files.exists(file)) {
      throw new SequencerException(
          ("%s does not exist: if the node uses --key, omit --with-key and back up that"
                  + " file separately")
              .formatted(file));
    }
    return Files.readAllBytes(file);
  }

  private ChainReport blocks(ChainFileWriter file, long first, long last, boolean own)
      throws IOException {
    for (long height = first; height <= last; height++) {
      StoredBlock stored = state.block(height);
      try {
        StoredRecords.Kept kept = StoredRecords.block(stored.block());
        file.block(own ? kept.own() : kept.common(), stored.proof());
      } catch (DecodeException e) {
        throw new SequencerException(
            "block " + height + " in " + state.placeOf(height) + ": " + e.getMessage(), e);
      }
      progress.at("blocks written", height - first + 1, last - first + 1);
    }
    return new ChainReport(first, last, file.written());
  }
}
