package io.hotshot4j.query.internal.index;

import io.hotshot4j.api.types.Bytes;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The state of a {@link HashIndex} apart from its entries. The database that uses the index stores
 * it.
 *
 * @param key the secret key with which hashes are shortened to a {@link Fingerprint}
 * @param serial a number above that of every index file so far
 * @param floor entries below this height are pruned
 * @param runs the numbers of the files, oldest first
 * @param seals a checksum of each file's content, which tells it from other index files; empty if
 *     the manifest is of an earlier release
 */
public record Manifest(Bytes key, long serial, long floor, List<Long> runs, List<Long> seals) {
  /** Creates a manifest without checksums of its files, as earlier releases stored it. */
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
   * Returns a copy with the file checksums that {@link #encodeSeals} wrote to {@code text}. It
   * ignores them if an earlier release has changed the manifest since.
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
   * Encodes the checksums of the index's files as text. They are stored apart from the result of
   * {@link #encode}, whose format earlier releases read.
   */
  public String encodeSeals() {
    return serial + seals.stream().map(seal -> " " + seal).collect(Collectors.joining());
  }

  /**
   * Returns whether a file with the checksum {@code seal} can be the one that this manifest lists
   * at {@code position}. Any file can if the manifest has no checksums.
   */
  boolean accepts(int position, long seal) {
    return seals.isEmpty() || seals.get(position) == seal;
  }

  /** Encodes this manifest as one line of text, without the checksums of its files. */
  public String encode() {
    String files = runs.stream().map(run -> " " + run).collect(Collectors.joining());
    return key.toHex() + " " + serial + " " + floor + files;
  }
}
