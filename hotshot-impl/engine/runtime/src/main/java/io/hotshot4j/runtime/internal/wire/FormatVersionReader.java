package io.hotshot4j.runtime.internal.wire;

import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;

/** Reads the format version, which is the first byte of every frame and stored record. */
public final class FormatVersionReader {
  private FormatVersionReader() {}

  /** Reads the version of {@code what}, which must be 1 to {@code highest}. */
  public static int read(CanonicalReader reader, String what, int highest) throws DecodeException {
    int version = reader.u8();
    if (version < 1 || version > highest) {
      String expected = highest == 1 ? "1" : "1 to " + highest;
      throw new DecodeException(
          "unsupported " + what + " version " + version + "; expected " + expected);
    }
    return version;
  }
}
