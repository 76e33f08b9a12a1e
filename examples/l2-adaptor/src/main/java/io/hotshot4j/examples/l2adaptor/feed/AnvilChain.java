package io.hotshot4j.examples.l2adaptor.feed;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.http.JsonRpc.Call;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Reads the blocks and the cursor of an anvil node. Thread-safe. */
final class AnvilChain {
  static final String LATEST = "latest";

  private final JsonRpc rpc;

  /** The last exact answer of {@link #lastBlockBelow}. The node discards old states. */
  private volatile Boundary known = new Boundary(0, 0);

  private record Boundary(long height, long block) {}

  AnvilChain(JsonRpc rpc) {
    this.rpc = rpc;
  }

  static Call block(String tag) {
    return new Call("eth_getBlockByNumber", tag, false);
  }

  static Call slot(int slot, String tag) {
    return new Call("eth_getStorageAt", Cursor.ACCOUNT.toString(), Json.quantity(slot), tag);
  }

  Header header(long number) throws IOException {
    return Header.of(rpc.call("eth_getBlockByNumber", Json.quantity(number), false));
  }

  Header latest() throws IOException {
    return Header.of(rpc.call("eth_getBlockByNumber", LATEST, false));
  }

  /** Reads the cursor of a chain that ends with this block, and checks that a feed made it. */
  Tip tip(Header head) throws IOException {
    List<Bytes> words = words(head.number());
    Optional<Tip.Start> start = start(words, head.number());
    Bytes seal = words.get(Cursor.SEAL);
    boolean fed =
        words.stream().allMatch(word -> Cursor.block(word) <= head.number() + 1)
            && (start.isPresent() ? follows(head, seal, start.get()) : advances(head));
    if (!fed) {
      throw new IOException(
          "the rollup node's chain up to block "
              + head.number()
              + " was not made by an adaptor alone; restart the node without state, and let"
              + " nothing else mine on it");
    }
    return head.tip(position(head, words, start), start);
  }

  /** Returns the cursor after a block. Under rules 2, the node must still have its state. */
  Position positionOf(long block) throws IOException {
    List<Bytes> words = words(block);
    return position(header(block), words, start(words, block));
  }

  private static Position position(Header block, List<Bytes> words, Optional<Tip.Start> start) {
    return start.isPresent()
        ? Cursor.positionOf(words.get(Cursor.POSITION), block.number())
        : Cursor.positionOf(block.miner());
  }

  private static Optional<Tip.Start> start(List<Bytes> words, long block) throws IOException {
    return Cursor.startOf(words.get(Cursor.TERMS), words.get(Cursor.ACTIVATION), block);
  }

  private List<Bytes> words(long block) throws IOException {
    List<Call> calls =
        IntStream.rangeClosed(0, Cursor.ACTIVATION)
            .mapToObj(it -> slot(it, Json.quantity(block)))
            .toList();
    List<Bytes> words = new ArrayList<>();
    for (Json result : rpc.call(calls)) {
      words.add(result.bytes(Hash.LENGTH));
    }
    return words;
  }

  /** Under rules 1, each block has a later position than its parent. */
  private boolean advances(Header head) throws IOException {
    return head.number() == 0
        || Cursor.positionOf(head.miner())
                .compareTo(Cursor.positionOf(header(head.number() - 1).miner()))
            > 0;
  }

  /** Under rules 2, only empty blocks at the block time follow the sealed one. */
  private boolean follows(Header head, Bytes seal, Tip.Start start) throws IOException {
    long after = head.number() - Cursor.block(seal);
    if (after < 0) {
      return true; // The head was verified before the next block's seal was written.
    }
    Header sealed = after == 0 ? head : header(Cursor.block(seal));
    long time = sealed.timeSeconds() + after * start.activation().terms().blockSeconds();
    return seal.equals(
            Cursor.sealWord(sealed.number(), sealed.timeSeconds(), sealed.transactions()))
        && head.timeSeconds() == time
        && (after == 0 || head.transactions().isEmpty());
  }

  /**
   * Returns the last block whose cursor is below a height. If the node has discarded the states
   * around that block, returns an earlier one.
   */
  long lastBlockBelow(long height, Tip tip) throws IOException {
    if (tip.position().height() < height) {
      return tip.number();
    }
    Boundary floor = known;
    if (floor.height() == height) {
      return Math.min(floor.block(), tip.number());
    }
    long low = floor.height() < height ? Math.min(floor.block(), tip.number()) : 0;
    long high = tip.number();
    long first = tip.start().map(Tip.Start::block).orElse(Long.MAX_VALUE);
    if (tip.start().isPresent() && tip.start().get().activation().height() >= height) {
      high = first;
    }
    // Backwards in growing steps, because recent states are the cheapest to read.
    for (long step = 1; high - low > 1; step *= 2) {
      long probe = high - Math.min(step, (high - low) / 2);
      step = Math.min(step, high);
      Position cursor;
      try {
        cursor = probe < first ? Cursor.positionOf(header(probe).miner()) : stored(probe);
      } catch (RpcErrorException _) {
        return low;
      }
      if (cursor.height() < height) {
        low = probe;
      } else {
        high = probe;
      }
    }
    known = new Boundary(height, low);
    return low;
  }

  private Position stored(long block) throws IOException {
    Json word = rpc.call(slot(Cursor.POSITION, Json.quantity(block)));
    return Cursor.positionOf(word.bytes(Hash.LENGTH), block);
  }
}
