package io.hotshot4j.api.storage;

import io.hotshot4j.api.types.Bytes;
import java.io.IOException;
import java.util.List;

/**
 * Named files that hold streamed snapshots. The node verifies their content before it uses it, so a
 * store needs no checksums. After a power loss, anything that was not synced may be missing or
 * garbled, and a deleted file may be back. A failure leaves the storage usable.
 *
 * <p>Used between {@link ConsensusStorage#recover} and {@link ConsensusStorage#close}, by several
 * threads, of which one at a time changes a given file. Methods may block. A name has 1 to 100
 * lowercase letters, digits and hyphens.
 */
public interface SnapshotStore {
  /** Returns the names of all files, sorted. Only files created by {@link #write} are listed. */
  List<String> names() throws IOException;

  /** Returns the length of a file, or 0 if it does not exist. */
  long length(String name) throws IOException;

  /**
   * Replaces everything from a position to the end of a file. Position 0 creates the file if
   * necessary.
   *
   * @throws IOException if the file ends before the position, or cannot be written
   */
  void write(String name, long position, Bytes bytes) throws IOException;

  /**
   * Reads exactly this many bytes.
   *
   * @throws IOException if the file is missing, too short or unreadable
   */
  Bytes read(String name, long position, int length) throws IOException;

  /** Makes an existing file and its content survive a power loss. */
  void sync(String name) throws IOException;

  /**
   * Returns the free space, in bytes, on the disk that holds these files. The node writes no
   * snapshot that would leave too little for its blocks and votes. The default reports no limit.
   */
  default long freeBytes() throws IOException {
    return Long.MAX_VALUE;
  }

  /** Deletes a file if it exists. */
  void delete(String name) throws IOException;
}
