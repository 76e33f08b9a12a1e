package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.examples.l2adaptor.Envelope;
import io.hotshot4j.examples.l2adaptor.Rules;
import io.hotshot4j.examples.l2adaptor.chain.Activation;
import io.hotshot4j.examples.l2adaptor.chain.Inputs;
import io.hotshot4j.examples.l2adaptor.chain.Terms;
import io.hotshot4j.examples.l2adaptor.feed.Position;
import io.hotshot4j.support.internal.ethereum.SignedTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The phase 1 data of a HotShot block, as {@code doc/spec/rollup.md} specifies it. A block is
 * always cut into the same parts, so a writer can continue where another stopped.
 */
final class BlockData {
  /** The first byte. Data of release 2 begins with a length, whose first byte is 0. */
  private static final int FORMAT = 1;

  private static final int HEADER = 1 + Integer.BYTES;

  private BlockData() {}

  /** Returns a block's parts; none if it has neither a transaction nor the activation. */
  static List<Bytes> parts(Inputs inputs) {
    if (inputs.transactions().isEmpty() && inputs.activation().isEmpty()) {
      return List.of();
    }
    CanonicalWriter body = new CanonicalWriter(1024).i64(inputs.timeSeconds());
    body.u8(inputs.activation().isPresent() ? 1 : 0);
    inputs.activation().ifPresent(activation -> activation.terms().write(body));
    for (Inputs.Entry entry : inputs.transactions()) {
      body.i32(entry.position().index()).bytes(entry.transaction().encoded());
    }
    Bytes data = new CanonicalWriter(1024).u8(FORMAT).bytes(body.toBytes()).toBytes();
    List<Bytes> parts = new ArrayList<>();
    for (int from = 0; from < data.length(); from += ForcedParts.MAX_BYTES) {
      parts.add(data.slice(from, Math.min(ForcedParts.MAX_BYTES, data.length() - from)));
    }
    return parts;
  }

  /** Returns a block's parts for a contract of release 2: whole transactions and nothing else. */
  static List<Bytes> partsOfRelease2(Inputs inputs) {
    List<Bytes> parts = new ArrayList<>();
    CanonicalWriter part = new CanonicalWriter(1024);
    int length = 0;
    for (Inputs.Entry entry : inputs.transactions()) {
      Bytes raw = entry.transaction().encoded();
      if (length + Integer.BYTES + raw.length() > ForcedParts.MAX_BYTES) {
        parts.add(part.toBytes());
        part = new CanonicalWriter(1024);
        length = 0;
      }
      part.bytes(raw);
      length += Integer.BYTES + raw.length();
    }
    if (length > 0) {
      parts.add(part.toBytes());
    }
    return parts;
  }

  /** Joins a rollup's parts, from its first one, into blocks. Not thread-safe. */
  static final class Reader {
    private final Rules rules;
    private Optional<Terms> terms = Optional.empty();
    private CanonicalWriter joined = new CanonicalWriter(1024);
    private long missing;
    private long height;

    Reader(Rules rules) {
      this.rules = rules;
    }

    /** Takes the next part, and returns its block if the part completes it. */
    Optional<Inputs> add(long height, Bytes part) throws DecodeException {
      if (missing > 0 && height != this.height) {
        throw new DecodeException("the last part of block " + this.height + " is missing");
      }
      this.height = height;
      Bytes content = missing > 0 ? part : begin(part);
      missing -= content.length();
      if (missing < 0) {
        throw new DecodeException("it is longer than its header says");
      }
      joined.raw(content);
      return missing > 0 ? Optional.empty() : Optional.of(decode(joined.toBytes()));
    }

    private Bytes begin(Bytes part) throws DecodeException {
      CanonicalReader header = new CanonicalReader(part);
      int format = header.u8();
      if (format != FORMAT) {
        throw new DecodeException(
            format == 0
                ? "an adaptor of release 2 wrote it, without the block's time"
                : "it has format " + format + "; this release reads format " + FORMAT);
      }
      missing = Integer.toUnsignedLong(header.i32());
      joined = new CanonicalWriter(1024);
      return part.slice(HEADER, part.length() - HEADER);
    }

    private Inputs decode(Bytes body) throws DecodeException {
      CanonicalReader reader = new CanonicalReader(body);
      long time = reader.counter("the time");
      int activates = reader.u8();
      if (activates > (terms.isPresent() ? 0 : 1)) {
        throw new DecodeException("its activation flag is invalid, or repeats the activation");
      }
      Optional<Terms> activated =
          activates == 1 ? Optional.of(Terms.read(reader)) : Optional.empty();
      List<Inputs.Entry> entries = new ArrayList<>();
      while (reader.remaining() > 0) {
        Position position = new Position(height, reader.i32());
        Bytes raw = reader.bytes(reader.remaining(), "length of a transaction");
        SignedTransaction transaction =
            terms.isPresent() ? rules.check(raw) : rules.read(new Envelope(0, raw).encoded());
        entries.add(new Inputs.Entry(position, transaction));
      }
      Inputs inputs =
          new Inputs(
              height, time, terms, entries, activated.map(it -> new Activation(height, time, it)));
      terms = terms.or(() -> activated);
      return inputs;
    }
  }
}
