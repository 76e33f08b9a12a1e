package io.hotshot4j.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;

/** Helpers that read, validate and print the numbers and addresses in this package's records. */
final class Fields {
  static final int ADDRESS_BYTES = 20;

  private Fields() {}

  static long number(CanonicalReader reader, String what) throws DecodeException {
    long value = reader.i64();
    if (value < 0) {
      throw new DecodeException(what + " must be below 2^63");
    }
    return value;
  }

  /**
   * Checks an address's length and returns a copy, because the address outlives the payload or
   * response that it came from.
   */
  static Bytes address(Bytes address) {
    if (address.length() != ADDRESS_BYTES) {
      throw new IllegalArgumentException("an address has 20 bytes, not " + address.length());
    }
    return Bytes.wrap(address.toByteArray());
  }

  static String shown(Bytes address) {
    return new EthereumAddress(address).toString();
  }
}
