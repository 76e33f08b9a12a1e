package io.hotshot4j.examples.sequencer.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;

/** What a disk, a file system or an operator can do to a file. */
enum Damage {
  FLIP,
  ZERO,
  TRUNCATE,
  DELETE;

  private static final int SECTOR = 512;

  /** Damages a file at a byte that is not zero, since some files are mostly padding. */
  String apply(Path file, Random random) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    int[] used = IntStream.range(0, bytes.length).filter(i -> bytes[i] != 0).toArray();
    int at = used.length == 0 ? 0 : used[random.nextInt(used.length)];
    int sector = at / SECTOR * SECTOR;
    switch (this) {
      case FLIP -> bytes[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
      case ZERO -> Arrays.fill(bytes, sector, Math.min(bytes.length, sector + SECTOR), (byte) 0);
      case TRUNCATE, DELETE -> {}
    }
    if (this == DELETE) {
      Files.delete(file);
      return name();
    }
    Files.write(file, this == TRUNCATE ? Arrays.copyOf(bytes, at) : bytes);
    return "%s at %d of %d".formatted(this, at, bytes.length);
  }
}
