package io.hotshot4j.examples.sequencer.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.program.internal.http.ApiError;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Base64;

/**
 * Espresso's notation for binary values: a tag, a tilde, and unpadded URL-safe base64 of the value
 * followed by a checksum byte.
 */
enum TaggedBase64 {
  TX,
  BLOCK,
  /** The tag of a block's payload commitment. */
  HASH,
  BUILDER_COMMITMENT,
  MERKLE_COMM;

  private static final int CRC_POLYNOMIAL = 0x07;

  String text(Hash hash) {
    return text(hash.toByteArray());
  }

  String text(byte[] value) {
    byte[] checked = Arrays.copyOf(value, value.length + 1);
    checked[value.length] = checksum(value);
    return name() + "~" + Base64.getUrlEncoder().withoutPadding().encodeToString(checked);
  }

  /**
   * Encodes a hash in Espresso's binary form: tag and value, each after a 64-bit little-endian
   * length, and the checksum.
   */
  byte[] binary(Hash hash) {
    byte[] tag = name().getBytes(US_ASCII);
    byte[] value = hash.toByteArray();
    return ByteBuffer.allocate(2 * Long.BYTES + tag.length + value.length + 1)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putLong(tag.length)
        .put(tag)
        .putLong(value.length)
        .put(value)
        .put(checksum(value))
        .array();
  }

  /** Parses a hash with this tag, or throws an {@link ApiError}. */
  Hash parse(String text) {
    // 44 characters are exactly a hash and its checksum.
    if (text.matches(name() + "~[A-Za-z0-9_-]{44}")) {
      Hash hash = Hash.read(Base64.getUrlDecoder().decode(text.substring(name().length() + 1)), 0);
      if (text(hash).equals(text)) {
        return hash;
      }
    }
    throw ApiError.badRequest(
        "invalid_hash",
        "'%s' is not a hash; expected %s~ and 44 characters of base64 with a valid checksum"
            .formatted(ApiError.echo(text), name()));
  }

  /** Returns the CRC-8 of the tag and the value, XORed with the length of the value. */
  private byte checksum(byte[] value) {
    return (byte) (crc(crc(0, name().getBytes(US_ASCII)), value) ^ value.length);
  }

  private static int crc(int start, byte[] bytes) {
    int crc = start;
    for (byte each : bytes) {
      crc ^= each & 0xff;
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        crc = ((crc << 1) ^ (crc >= 0x80 ? CRC_POLYNOMIAL : 0)) & 0xff;
      }
    }
    return crc;
  }
}
