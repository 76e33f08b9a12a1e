package io.hotshot4j.examples.evmnode.exits;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.light.BlockProof;
import java.util.ArrayList;
import java.util.List;

/** The messages with which nodes pass on transfers to the exit address. */
sealed interface ExitFrame {
  int MARK = 0xE9;
  int MAX_ITEMS = 32;

  Bytes encoded();

  /** The height of a HotShot block, and an index among its execution block's transactions. */
  record Place(long height, int index) {
    static final Place FIRST = new Place(1, 0);

    boolean isBefore(Place other) {
      return height < other.height || (height == other.height && index < other.index);
    }

    CanonicalWriter write(CanonicalWriter out) {
      return out.i64(height).i32(index);
    }

    static Place read(CanonicalReader in) throws DecodeException {
      return new Place(in.counter("height"), in.count(Integer.MAX_VALUE, "index"));
    }
  }

  /**
   * Asks for the transfers from a place on and below a height, in a tree of at most {@code size}
   * blocks.
   */
  record Request(Bytes exit, Place from, long below, long size) implements ExitFrame {
    @Override
    public Bytes encoded() {
      return from.write(new CanonicalWriter(64).u8(MARK).u8(1).bytes(exit))
          .i64(below)
          .i64(size)
          .toBytes();
    }
  }

  /** A transfer with its block's path. */
  record Item(Exits.Transfer transfer, BlockProof path) {}

  /** What a node can prove from one place up to the next, in the tree of {@code size} blocks. */
  record Page(Place from, Place next, long size, List<Item> items) implements ExitFrame {
    @Override
    public Bytes encoded() {
      CanonicalWriter out = new CanonicalWriter(4096).u8(MARK).u8(2);
      next.write(from.write(out)).i64(size).i32(items.size());
      for (Item item : items) {
        Exits.Transfer it = item.transfer();
        item.path().write(it.block().write(out).bytes(it.entry()).bytes(it.proof()));
      }
      return out.toBytes();
    }
  }

  static ExitFrame decode(Bytes frame) throws DecodeException {
    CanonicalReader in = new CanonicalReader(frame);
    in.u8(); // The mark.
    ExitFrame read =
        switch (in.u8()) {
          case 1 ->
              new Request(
                  in.bytes(20, "address"),
                  Place.read(in),
                  in.counter("height"),
                  in.counter("size"));
          case 2 -> new Page(Place.read(in), Place.read(in), in.counter("size"), items(in));
          default -> throw new DecodeException("the kind of frame is unknown");
        };
    in.end();
    return read;
  }

  private static List<Item> items(CanonicalReader in) throws DecodeException {
    List<Item> items = new ArrayList<>();
    for (int left = in.count(MAX_ITEMS, "transfers"); left > 0; left--) {
      items.add(new Item(Exits.Transfer.read(Block.read(in), in), BlockProof.read(in)));
    }
    return items;
  }
}
