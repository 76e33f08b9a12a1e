package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.file.PrivateFiles;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The append-only file of the signatures on each epoch's last block, and of the roots that they
 * sign. Its records are {@code epoch i64 | signature (65)} and {@code -epoch i64 | root (32) |
 * zeros (33)}. Release 4 writes no roots, and skips them. Records have no checksum, because
 * signatures and roots are verified against each other when they are read. Damage therefore costs
 * only the records that it touches. Not thread-safe.
 */
public final class SignatureFile {
  private static final Logger LOG = LoggerFactory.getLogger(SignatureFile.class);
  private static final int RECORD = Long.BYTES + EthereumSignature.LENGTH;

  private final Optional<Path> file;
  private final Map<Epoch, List<EthereumSignature>> unverified = new HashMap<>();
  private final Map<Epoch, List<Hash>> roots = new HashMap<>();
  private final List<Bytes> unsaved = new ArrayList<>();

  /** The length in bytes of the records that are known to be durable. */
  private long length;

  private boolean failing;

  /**
   * Reads the file if it exists. A node without storage passes no path, and nothing is then
   * written.
   */
  public SignatureFile(Optional<Path> file) throws IOException {
    this.file = file;
    if (file.isEmpty() || Files.notExists(file.get())) {
      return;
    }
    Bytes all = Bytes.wrap(Files.readAllBytes(file.get()));
    for (int at = 0; at + RECORD <= all.length(); at += RECORD) {
      CanonicalReader record = new CanonicalReader(all.slice(at, RECORD));
      try {
        long number = record.i64();
        if (number > 0) {
          EthereumSignature signature = Message.readSignature(record);
          unverified.computeIfAbsent(new Epoch(number), _ -> new ArrayList<>()).add(signature);
        } else {
          roots(new Epoch(-number)).add(record.hash());
        }
      } catch (DecodeException | IllegalArgumentException e) {
        LOG.debug("skipping a damaged record of {}: {}", file.get(), e.getMessage());
      }
      length = at + RECORD;
    }
  }

  /**
   * Returns the roots that are stored for an epoch's last block. They are unverified, and may be
   * damaged.
   */
  List<Hash> roots(Epoch epoch) {
    return roots.computeIfAbsent(epoch, _ -> new ArrayList<>());
  }

  /** Adds the signed root of an epoch's last block, unless it is stored already. */
  void addRoot(Epoch epoch, Hash root) {
    if (!roots(epoch).contains(root)) {
      roots(epoch).add(root);
      Bytes padding = Bytes.wrap(new byte[EthereumSignature.LENGTH - Hash.LENGTH]);
      unsaved.add(
          new CanonicalWriter(RECORD).i64(-epoch.value()).hash(root).raw(padding).toBytes());
    }
  }

  /** Returns the signatures that the file had for an epoch at startup, without removing them. */
  List<EthereumSignature> peek(Epoch epoch) {
    return unverified.getOrDefault(epoch, List.of());
  }

  /** Removes and returns the unverified signatures that the file had for an epoch at startup. */
  List<EthereumSignature> take(Epoch epoch) {
    return Objects.requireNonNullElse(unverified.remove(epoch), List.of());
  }

  /** Adds a signature, which is durable after the next successful {@link #save}. */
  void add(Epoch epoch, EthereumSignature signature) {
    unsaved.add(new CanonicalWriter(RECORD).i64(epoch.value()).raw(signature.encoded()).toBytes());
  }

  /**
   * Writes the added records to disk, and returns whether all are durable now. If not, call it
   * again later.
   */
  boolean save() {
    try {
      if (file.isPresent() && !unsaved.isEmpty()) {
        append(file.get());
      }
      unsaved.clear();
      failing = false;
    } catch (IOException e) {
      if (!failing && !Thread.currentThread().isInterrupted()) {
        LOG.warn(
            "cannot store the signatures for contracts in {}: {}. Leaving members wait"
                + " until the file can be written; check the disk",
            file.get(),
            FailureText.describe(e));
      }
      failing = true;
    }
    return !failing;
  }

  /**
   * Writes the unsaved records after the last whole record and syncs the file. This overwrites
   * whatever a crash or a failed attempt has left there.
   */
  private void append(Path path) throws IOException {
    ByteBuffer records = ByteBuffer.allocate(RECORD * unsaved.size());
    unsaved.forEach(record -> record.putInto(records));
    records.flip();
    try (FileChannel channel =
        PrivateFiles.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      while (records.hasRemaining()) {
        channel.write(records, length + records.position());
      }
      channel.force(true);
    }
    DurableFiles.syncDirectory(path.toAbsolutePath().resolveSibling(""));
    length += records.limit();
  }
}
