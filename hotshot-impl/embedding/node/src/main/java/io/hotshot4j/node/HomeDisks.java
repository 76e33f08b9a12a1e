package io.hotshot4j.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;

/**
 * Measures the disk of a directory or that of its consensus storage, which may be another one:
 * whichever has less free space in relation to its reserve.
 */
record HomeDisks(Path home, Function<Path, Disk> disks) implements Disk {
  /** Returns the directory whose disk is measured now. */
  Path fullest() throws IOException {
    Path consensus = NodeHome.of(home).consensus();
    return Files.isDirectory(consensus) && reserves(consensus) < reserves(home) ? consensus : home;
  }

  private double reserves(Path directory) throws IOException {
    Disk disk = disks.apply(directory);
    return (double) disk.usableBytes() / disk.reserveBytes();
  }

  @Override
  public long usableBytes() throws IOException {
    return disks.apply(fullest()).usableBytes();
  }

  @Override
  public long totalBytes() throws IOException {
    return disks.apply(fullest()).totalBytes();
  }
}
