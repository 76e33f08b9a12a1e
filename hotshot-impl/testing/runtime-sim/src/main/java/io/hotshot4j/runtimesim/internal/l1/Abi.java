package io.hotshot4j.runtimesim.internal.l1;

import static io.hotshot4j.runtimesim.internal.l1.Revert.require;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import java.math.BigInteger;
import java.util.List;

/**
 * Reads a call's arguments in order, reverting where Solidity's decoder does, and encodes values.
 */
final class Abi {
  static final int WORD = 32;

  private static final int OUT_OF_MEMORY = 0x41;

  private final Bytes data;
  private int position;

  Abi(Bytes data) {
    this.data = data;
  }

  Bytes words(int count) {
    require(position + count * WORD <= data.length());
    position += count * WORD;
    return data.slice(position - count * WORD, count * WORD);
  }

  Hash hash() {
    return hashAt(words(1), 0);
  }

  BigInteger uint256() {
    return number(words(1));
  }

  long uint64() {
    return narrow(Long.BYTES).toLong();
  }

  EthereumAddress address() {
    return new EthereumAddress(narrow(EthereumAddress.LENGTH));
  }

  /** Follows an offset. */
  Abi tail() {
    return new Abi(from(data, upTo(data.length())));
  }

  Bytes bytes() {
    Abi tail = tail();
    return tail.data.slice(WORD, tail.upTo(tail.data.length() - WORD));
  }

  /** Like {@link #bytes}, where Solidity allocates memory before it checks the length. */
  Bytes bytesInMemory() {
    Abi tail = tail();
    require(tail.uint256().bitLength() <= Long.SIZE, "Panic(uint256)", OUT_OF_MEMORY);
    position -= WORD;
    return bytes();
  }

  private int upTo(int limit) {
    long value = uint64();
    require(value >= 0 && value <= limit);
    return (int) value;
  }

  private Bytes narrow(int length) {
    Bytes word = words(1);
    require(number(word).bitLength() <= length * Byte.SIZE);
    return from(word, WORD - length);
  }

  static Bytes call(String signature, Object... arguments) {
    return join(AbiWriter.selector(signature), encode(arguments));
  }

  /** Encodes numbers, booleans, hashes, addresses, bytes, and lists of bytes. */
  static Bytes encode(Object... values) {
    CanonicalWriter heads = new CanonicalWriter(WORD * values.length);
    Bytes tails = Bytes.EMPTY;
    for (Object value : values) {
      boolean isDynamic = value instanceof Bytes || value instanceof List;
      heads.raw(word(isDynamic ? WORD * values.length + tails.length() : value));
      if (value instanceof Bytes bytes) {
        tails = join(tails, word(bytes.length()), bytes, zeros(-bytes.length() & (WORD - 1)));
      } else if (value instanceof List<?> items) {
        tails = join(tails, word(items.size()), encode(items.toArray()));
      }
    }
    return heads.raw(tails).toBytes();
  }

  private static Bytes word(Object value) {
    Bytes bytes;
    if (value instanceof Hash hash) {
      bytes = Bytes.wrap(hash.toByteArray());
    } else if (value instanceof EthereumAddress address) {
      bytes = address.bytes();
    } else if (value instanceof BigInteger number) {
      bytes = Bytes.wrap(number.toByteArray());
    } else if (value instanceof Boolean flag) {
      bytes = Bytes.ofLong(flag ? 1 : 0);
    } else {
      bytes = Bytes.ofLong(((Number) value).longValue());
    }
    return from(join(zeros(WORD), bytes), bytes.length());
  }

  static Bytes join(Bytes... parts) {
    CanonicalWriter all = new CanonicalWriter(2 * WORD);
    for (Bytes part : parts) {
      all.raw(part);
    }
    return all.toBytes();
  }

  static Bytes zeros(int length) {
    return Bytes.wrap(new byte[length]);
  }

  static Bytes from(Bytes bytes, int start) {
    return bytes.slice(start, bytes.length() - start);
  }

  static Hash hashAt(Bytes bytes, int start) {
    return Hash.of(bytes.slice(start, WORD).toByteArray());
  }

  static EthereumAddress addressAt(Bytes bytes, int start) {
    return new EthereumAddress(bytes.slice(start, EthereumAddress.LENGTH));
  }

  static BigInteger number(Bytes bytes) {
    return new BigInteger(1, bytes.toByteArray());
  }

  static BigInteger unsigned(long value) {
    return number(Bytes.ofLong(value));
  }

  /** Compares two {@code uint64}. */
  static boolean isBelow(long value, long limit) {
    return Long.compareUnsigned(value, limit) < 0;
  }
}
