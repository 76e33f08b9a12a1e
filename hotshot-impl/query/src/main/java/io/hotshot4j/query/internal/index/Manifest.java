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
 */
public record Manifest(Bytes key, long serial, long floor, List<Long> runs) {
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

  /** Returns one line of text. */
  public String encode() {
    String files = runs.stream().map(run -> " " + run).collect(Collectors.joining());
    return key.toHex() + " " + serial + " " + floor + files;
  }
}
