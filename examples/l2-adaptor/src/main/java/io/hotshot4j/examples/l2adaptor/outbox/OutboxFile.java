package io.hotshot4j.examples.l2adaptor.outbox;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.common.file.Directories;
import io.hotshot4j.examples.ethereum.SignedTransaction;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists an outbox's transactions so that they survive a process crash. A record is its length
 * and CRC-32C (4 bytes each), then a transaction or the hash of a dropped one. Writes are not
 * synced, so a power failure can lose the last records. The file is compacted when most records are
 * obsolete. Not thread-safe.
 */
final class OutboxFile implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(OutboxFile.class);
  private static final long LEAST_BYTES = 4 << 20;
  private static final int MAX_RECORD = 1 << 20;

  private final Optional<Path> file;
  private @Nullable DataOutputStream out;
  private long length;

  private OutboxFile(Optional<Path> file) {
    this.file = file;
  }

  /**
   * In a directory, made if missing; without one nothing is kept.
   *
   * @throws UncheckedIOException if it cannot be used
   */
  static OutboxFile open(Optional<Path> directory) {
    try {
      if (directory.isPresent()) {
        Directories.createForState(directory.get());
      }
      return new OutboxFile(directory.map(path -> path.resolve("outbox.log")));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot use the directory " + directory.get() + ": " + e, e);
    }
  }

  /** Gives what is in it, up to a record that was cut off; then it is ready for more. */
  void read(Consumer<SignedTransaction> each) {
    if (file.isEmpty() || !Files.exists(file.get())) {
      return;
    }
    Map<Hash, SignedTransaction> found = new LinkedHashMap<>();
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file.get())))) {
      while (true) {
        int size = in.readInt();
        int crc = in.readInt();
        byte[] record = in.readNBytes(Math.min(Math.max(0, size), MAX_RECORD));
        if (size <= 0 || record.length != size || crc != crcOf(record)) {
          break;
        }
        if (size == Hash.LENGTH) {
          found.remove(Hash.of(record));
          continue;
        }
        SignedTransaction transaction = SignedTransaction.decode(Bytes.wrap(record));
        // Behind those before it: the last one with a nonce counts.
        found.remove(transaction.hash());
        found.put(transaction.hash(), transaction);
      }
    } catch (EOFException e) {
      // The end, perhaps of a record that was cut off.
    } catch (IOException | DecodeException e) {
      LOG.warn("{} is corrupt; the remaining records are lost: {}", file.get(), e.getMessage());
    }
    rewrite(List.copyOf(found.values()));
    found.values().forEach(each);
  }

  void add(SignedTransaction transaction) {
    append(transaction.encoded());
  }

  /** One is not to come back. Of those that were executed their accounts' nonces tell. */
  void drop(SignedTransaction transaction) {
    append(Bytes.wrap(transaction.hash().toByteArray()));
  }

  private void append(Bytes record) {
    if (file.isEmpty()) {
      return;
    }
    try {
      if (out == null) {
        out =
            new DataOutputStream(
                new BufferedOutputStream(
                    Files.newOutputStream(
                        file.get(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)));
      }
      put(out, record);
      out.flush();
      length += 8 + record.length();
    } catch (IOException e) {
      LOG.warn("cannot write {}; accepted transactions are in memory only: {}", file.get(), e + "");
      close();
    }
  }

  /** Some are done; those are left. */
  void remove(Collection<Waiting> left, long bytes) {
    if (length > LEAST_BYTES && length > 2 * bytes) {
      rewrite(left.stream().map(waiting -> waiting.transaction).toList());
    }
  }

  private void rewrite(List<SignedTransaction> left) {
    close();
    Path path = file.orElseThrow();
    Path next = path.resolveSibling(path.getFileName() + ".new");
    try {
      try (DataOutputStream copy =
          new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(next)))) {
        for (SignedTransaction transaction : left) {
          put(copy, transaction.encoded());
        }
        length = copy.size();
      }
      Files.move(next, path, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      LOG.warn("cannot compact {}; it will keep growing: {}", path, e + "");
    }
  }

  private static void put(DataOutputStream out, Bytes record) throws IOException {
    byte[] bytes = record.toByteArray();
    out.writeInt(bytes.length);
    out.writeInt(crcOf(bytes));
    out.write(bytes);
  }

  private static int crcOf(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }

  @Override
  public void close() {
    DataOutputStream open = out;
    out = null;
    try {
      if (open != null) {
        open.close();
      }
    } catch (IOException e) {
      LOG.debug("closing {} failed; all records were already flushed", file, e);
    }
  }
}
