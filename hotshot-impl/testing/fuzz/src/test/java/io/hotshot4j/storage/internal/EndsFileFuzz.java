package io.hotshot4j.storage.internal;

import static io.hotshot4j.fuzz.Laws.require;
import static io.hotshot4j.fuzz.Laws.requireReason;

import io.hotshot4j.api.types.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * C-04 to C-06: a file of ends with any content. A refusal says why and leaves the file. A file
 * that is read can be extended, and then has the same bytes as one that was never damaged.
 */
public final class EndsFileFuzz {
  private static final Bytes NEXT = Bytes.ofUtf8("the next end");

  private EndsFileFuzz() {}

  /** One execution. */
  public static void fuzzerTestOneInput(byte[] data) {
    ImageDisk disk = new ImageDisk(new TreeMap<>(Map.of(EpochEndsFile.NAME, data.clone())));
    byte[] expected = data;
    try {
      EpochEndsFile file = new EpochEndsFile(disk);
      List<Bytes> ends = new ArrayList<>(file.read());
      ends.add(NEXT);
      expected = written(ends);
      file.append(NEXT);
    } catch (IOException e) {
      requireReason(e);
    }
    require(
        Arrays.equals(expected, disk.image().get(EpochEndsFile.NAME)),
        "another file than expected");
  }

  /** Inputs to begin with. */
  public static Map<String, byte[]> seeds() {
    byte[] whole = written(List.of(Bytes.ofUtf8("the first end"), Bytes.ofUtf8("the second")));
    byte[] unmarked = whole.clone();
    unmarked[EpochEndsFile.MARK_AT] ^= 1;
    return new TreeMap<>(
        Map.of(
            "whole", whole, "torn", Arrays.copyOf(whole, whole.length + 11), "unmarked", unmarked));
  }

  private static byte[] written(List<Bytes> ends) {
    ImageDisk disk = new ImageDisk(new TreeMap<>());
    EpochEndsFile file = new EpochEndsFile(disk);
    try {
      for (Bytes end : ends) {
        file.append(end);
      }
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    return Objects.requireNonNull(disk.image().get(EpochEndsFile.NAME));
  }
}
