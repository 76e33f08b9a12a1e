package io.hotshot4j.storage.internal;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The directory of a storage, as an interface so that tests can inject faults. Names are plain file
 * names. In a crash, any subset of the unsynced changes may be lost, wholly or in part.
 */
public interface Disk extends Closeable {
  /** The names of all files, sorted. */
  List<String> list() throws IOException;

  /** Creates a file that does not exist and opens it. */
  StorageFile create(String name) throws IOException;

  /** Opens a file that exists. */
  StorageFile open(String name) throws IOException;

  /**
   * Reads a range of bytes from a file. Thread-safe, and independent of any open handles to the
   * file.
   */
  byte[] read(String name, long position, int length) throws IOException;

  /** Renames a file over another. */
  void rename(String from, String to) throws IOException;

  /** Removes a file. */
  void delete(String name) throws IOException;

  /** Makes creations, renames and removals durable. */
  void syncDirectory() throws IOException;

  /** Returns the free space in bytes, if it is limited. */
  default long freeBytes() throws IOException {
    return Long.MAX_VALUE;
  }

  /** Announces the open safety file or the new active segment, which must keep this name. */
  default void watch(String name) throws IOException {}

  /** Returns a message if someone else has deleted, moved or replaced a watched file. */
  default Optional<String> lostFiles() {
    return Optional.empty();
  }

  /** Throws if files are lost. Nothing may be changed then: the directory may be another one. */
  default void requireNoLoss() throws IOException {
    if (lostFiles().isPresent()) {
      throw new IOException(lostFiles().orElseThrow());
    }
  }

  /** Returns the location of a file, for use in messages. */
  String describe(String name);

  /** Releases the directory, so that another storage can open it. */
  @Override
  void close() throws IOException;
}
