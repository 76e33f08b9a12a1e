package io.hotshot4j.node;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Measures the disk that holds a node's home directory. A node leaves the network when free space
 * falls below the reserve, because a clean stop needs some space and failed writes lose data.
 */
public interface Disk {
  /** Returns the bytes that this process can still write. */
  long usableBytes() throws IOException;

  /** Returns the size of the disk. */
  long totalBytes() throws IOException;

  /**
   * Returns the reserve, the free space below which the node leaves the network: by default 5 % of
   * the disk, but from 16 MiB to 1 GiB.
   */
  default long reserveBytes() throws IOException {
    return Math.clamp(totalBytes() / 20, 16L << 20, 1L << 30);
  }

  /**
   * Returns whether less than 3 times the reserve is free; the reserve is the free space below
   * which the node leaves the network. The node warns this early because members with equal disks
   * fill them at the same time.
   */
  default boolean isLow() throws IOException {
    return usableBytes() < 3 * reserveBytes();
  }

  /**
   * Returns the free and total space by name, for {@code HotShotMeters.ofDisk} or another metrics
   * library. Both are NaN while the disk cannot be measured.
   */
  default Map<String, Double> metrics() {
    try {
      return metrics((double) usableBytes(), (double) totalBytes());
    } catch (IOException _) {
      return metrics(Double.NaN, Double.NaN);
    }
  }

  private static Map<String, Double> metrics(double free, double total) {
    return Map.of("hotshot.disk.free.bytes", free, "hotshot.disk.total.bytes", total);
  }

  /**
   * Returns the file system that holds a directory. If that is a home whose {@code consensus}
   * directory is on another one, it returns the figures of the one that is closer to its reserve.
   */
  static Disk of(Path directory) {
    return new HomeDisks(directory, Disk::fileSystem);
  }

  private static Disk fileSystem(Path directory) {
    return new Disk() {
      @Override
      public long usableBytes() throws IOException {
        long bytes = quickly(directory, File::getUsableSpace);
        return bytes > 0 ? bytes : Files.getFileStore(directory).getUsableSpace();
      }

      @Override
      public long totalBytes() throws IOException {
        long bytes = quickly(directory, File::getTotalSpace);
        return bytes > 0 ? bytes : Files.getFileStore(directory).getTotalSpace();
      }
    };
  }

  /**
   * Returns a disk size through {@code java.io.File}, or 0 on any failure. Unlike {@code
   * FileStore}, this does not read the mount table.
   */
  private static long quickly(Path directory, ToLongFunction<File> size) {
    return directory.getFileSystem().equals(FileSystems.getDefault())
        ? size.applyAsLong(directory.toFile())
        : 0;
  }
}
