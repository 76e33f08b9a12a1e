package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import java.util.List;
import java.util.Optional;

/** Inputs for the tests of a {@link TransactionPool}. */
public final class Pools {
  public static final int REMEMBERED = TransactionPool.rememberedFor(PoolLimits.defaults());

  private Pools() {}

  /** Returns a block whose view and height are this number. */
  public static Block blockAt(long height) {
    var header = new BlockHeader(Hash.ZERO, 0, 0, Hash.ZERO, 0, Hash.ZERO, Bytes.EMPTY);
    var leaf =
        new Leaf(
            new View(height), Epoch.FIRST, new BlockHeight(height), Hash.ZERO, header.commitment());
    return new Block(leaf, header);
  }

  /** Returns a forward without a checked height. */
  public static ReceivedForward forwardOf(List<Transaction> transactions) {
    return new ReceivedForward(Payload.of(transactions), Optional.empty());
  }

  /** Returns a forward with a checked height. */
  public static ReceivedForward forwardAt(long checked, Transaction... transactions) {
    return new ReceivedForward(
        Payload.of(List.of(transactions)), Optional.of(new BlockHeight(checked)));
  }
}
