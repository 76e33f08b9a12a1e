package io.hotshot4j.state.internal.wire;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import java.util.List;
import java.util.OptionalInt;

/**
 * Encodes and decodes the transaction that switches the state rules, which is the only one in its
 * block. Nodes that do not support such a switch reject it, so none of their blocks contains one,
 * and they cannot get past such a block.
 */
public final class RulesUpgradeCodec {
  private static final byte VERSION = 3;

  private RulesUpgradeCodec() {}

  /** Returns the payload of the block that switches to these rules. */
  public static Payload encode(int rules) {
    return Payload.of(List.of(Transaction.of(Bytes.wrap(new byte[] {VERSION, (byte) rules}))));
  }

  /** Returns the rules to which a block switches, if it does. */
  public static OptionalInt rules(List<Transaction> block) {
    Bytes only = block.size() == 1 ? block.getFirst().bytes() : Bytes.EMPTY;
    return only.length() == 2 && only.get(0) == VERSION
        ? OptionalInt.of(only.get(1))
        : OptionalInt.empty();
  }
}
