package io.hotshot4j.ethereum.internal.types;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.math.BigInteger;

/** Converts between unsigned numbers and 32-byte big-endian words. */
final class Words {
  private Words() {}

  /** Returns the word for a number from 0 to 2^256, exclusive. */
  static Hash word(BigInteger number) {
    if (number.signum() < 0 || number.bitLength() > 256) {
      throw new IllegalArgumentException(number + " does not fit in 256 bits");
    }
    byte[] bytes = number.toByteArray();
    byte[] word = new byte[Hash.LENGTH];
    int from = Math.max(0, bytes.length - word.length);
    int length = bytes.length - from;
    System.arraycopy(bytes, from, word, word.length - length, length);
    return Hash.of(word);
  }

  static Hash word(long unsigned) {
    return word(new BigInteger(Long.toUnsignedString(unsigned)));
  }

  static BigInteger number(Bytes bytes) {
    return new BigInteger(1, bytes.toByteArray());
  }

  static BigInteger number(Hash word) {
    return new BigInteger(1, word.toByteArray());
  }
}
