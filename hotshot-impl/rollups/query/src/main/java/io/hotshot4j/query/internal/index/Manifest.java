package io.hotshot4j.query.internal.index;

import io.hotshot4j.api.types.Bytes;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The state of an index apart from its entries. The owner of the index stores it.
 *
 * @param key for fingerprints
 * @param serial above the number of every run so far
 * @param floor entries below this height are pruned
 * @param runs the numbers of the files, oldest first
 * @param seals a checksum of each file's content, which tells it from other runs; empty if the
 *     manifest is of an earlier release
 */
public record Manifest(Bytes key, long serial, long floor, List<Long> runs, List<Long> seals) {
  /** Creates a manifest without seals. */
  public Manifest(Bytes key, long serial, long floor, List<Long> runs) {
    this(key, serial, floor, runs, List.of());
  }

  /** Returns the manifest of a new index, with a random key. */
  public static Manifest create() {
    byte[] key = new byte[Fingerprint.KEY_BYTES];
    new SecureRandom().nextBytes(key);
    return new Manifest(Bytes.wrap(key), 1, 0, List.of());
  }

  /** Reads the result of {@link #encode}. */
  public static Manifest decode(String text) throws DamagedIndexException {
    if (!text.matches("[0-9a-f]{32}( [0-9]{1,18}){2,}+")) {
      throw new DamagedIndexException("the list of index files");
    }
    List<Long> numbers = Arrays.stream(text.split(" ", -1)).skip(1).map(Long::parseLong).toList();
    return new Manifest(
        Bytes.ofHex(text.substring(0, 2 * Fingerprint.KEY_BYTES)),
        numbers.get(0),
        numbers.get(1),
        numbers.subList(2, numbers.size()));
  }

  /**
   * Returns a copy with the seals that {@link #encodeSeals} wrote. It ignores them if an earlier
   * release has changed the manifest since.
   */
  public Manifest withSeals(String text) {
    return text.matches(serial + "( [0-9]{1,10}){" + runs.size() + "}+")
        ? new Manifest(
            key,
            serial,
            floor,
            runs,
            Arrays.stream(text.split(" ", -1)).skip(1).map(Long::parseLong).toList())
        : this;
  }

  /**
   * Encodes the seals. They are stored apart from the result of {@link #encode}, whose format
   * earlier releases read.
   */
  public String encodeSeals() {
    return serial + seals.stream().map(seal -> " " + seal).collect(Collectors.joining());
  }

  /** Returns whether a file with this seal can be the run at a position. */
  boolean accepts(int position, long seal) {
    return seals.isEmpty() || seals.get(position) == seal;
  }

  /** Returns one line of text, without the seals. */
  public String encode() {
    String files = runs.stream().map(run -> " " + run).collect(Collectors.joining());
    return key.toHex() + " " + serial + " " + floor + files;
  }
}
