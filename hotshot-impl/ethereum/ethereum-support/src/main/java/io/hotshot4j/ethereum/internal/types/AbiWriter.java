package io.hotshot4j.ethereum.internal.types;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes the arguments of a contract call in the Solidity ABI. Static values are written in place.
 * A dynamic value is written after them, with its offset in its place.
 */
public final class AbiWriter {
  private static final int WORD = Hash.LENGTH;

  /** One encoded argument: a static word, or the content of a dynamic value. */
  private record Part(boolean isFixed, Bytes content) {}

  private final List<Part> parts = new ArrayList<>();

  /** Returns the 4-byte selector of a function with the signature {@code name(type,type)}. */
  public static Bytes selector(String function) {
    return Bytes.wrap(Keccak.hash(Bytes.ofUtf8(function)).toByteArray(), 0, 4);
  }

  /** Appends a 32-byte word. */
  public AbiWriter word(Hash value) {
    parts.add(new Part(true, Bytes.wrap(value.toByteArray())));
    return this;
  }

  /** Appends an unsigned number. */
  public AbiWriter number(long value) {
    return word(Words.word(value));
  }

  /** Appends an address. */
  public AbiWriter address(EthereumAddress value) {
    return word(Words.word(Words.number(value.bytes())));
  }

  /** Appends a dynamic {@code bytes} value. */
  public AbiWriter bytes(Bytes value) {
    int padding = (WORD - value.length() % WORD) % WORD;
    CanonicalWriter content =
        new CanonicalWriter(2 * WORD + value.length())
            .hash(Words.word(value.length()))
            .raw(value)
            .raw(Bytes.wrap(new byte[padding]));
    parts.add(new Part(false, content.toBytes()));
    return this;
  }

  /** Appends a struct that has at least one dynamic field. */
  public AbiWriter structure(AbiWriter fields) {
    parts.add(new Part(false, fields.toBytes()));
    return this;
  }

  /** Appends an array of structs that have at least one dynamic field. */
  public AbiWriter list(List<AbiWriter> structures) {
    AbiWriter items = new AbiWriter();
    structures.forEach(items::structure);
    Bytes content = items.toBytes();
    parts.add(
        new Part(
            false,
            new CanonicalWriter(WORD + content.length())
                .hash(Words.word(structures.size()))
                .raw(content)
                .toBytes()));
    return this;
  }

  /** Returns the encoded arguments, without a selector. */
  public Bytes toBytes() {
    CanonicalWriter heads = new CanonicalWriter(1024);
    CanonicalWriter tails = new CanonicalWriter(1024);
    int behind = WORD * parts.size();
    for (Part part : parts) {
      if (part.isFixed()) {
        heads.raw(part.content());
      } else {
        heads.hash(Words.word(behind));
        tails.raw(part.content());
        behind += part.content().length();
      }
    }
    return heads.raw(tails.toBytes()).toBytes();
  }

  /** Returns the calldata for a function: its selector, then these arguments. */
  public Bytes call(String function) {
    return new CanonicalWriter(1024).raw(selector(function)).raw(toBytes()).toBytes();
  }
}
