package io.hotshot4j.examples.evmnode.kinds;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.node.members.ChainFormat;
import java.util.Optional;

/** A kind of chain, with its encoding of entries and positions as the specification gives it. */
enum Kind {
  SEQUENCER(ChainFormat.BLOCK_TREE),
  EVM(ChainFormat.EXECUTED),
  STATE(ChainFormat.GENERAL);

  final ChainFormat format;

  Kind(ChainFormat format) {
    this.format = format;
  }

  Transaction transaction(Bytes entry) {
    CanonicalWriter writer = new CanonicalWriter(512);
    return Transaction.of(
        (this == STATE ? writer.u8(2) : writer.i64(L1Entry.NAMESPACE)).raw(entry).toBytes());
  }

  /** Replaces the position in a header's data. An ending header must be after the activation. */
  Bytes header(Bytes honest, boolean ends, Optional<L1Position> position) {
    if (this == STATE || this == EVM && ends) {
      return honest;
    }
    CanonicalWriter writer = new CanonicalWriter(512);
    if (ends) {
      writer.raw(honest.slice(0, honest.length() - L1Position.BYTES));
      return writer.raw(position.map(L1Position::encoded).orElse(Bytes.EMPTY)).toBytes();
    }
    writer.raw(position.map(L1Position::headerPrefix).orElse(Bytes.EMPTY));
    return writer.raw(L1Position.afterPrefix(honest)).toBytes();
  }
}
