package io.hotshot4j.api.types;

/**
 * A leaf and its header. The payload is transmitted separately.
 *
 * @param leaf the block's entry in the chain
 * @param header the header that the leaf commits to
 */
public record Block(Leaf leaf, BlockHeader header) {
  /** Checks that the leaf commits to the header. */
  public Block {
    if (!leaf.header().equals(header.commitment())) {
      throw new IllegalArgumentException(leaf + " commits to another header");
    }
  }

  /** Returns a block that extends the given parent. */
  public static Block extending(Leaf parent, View view, Epoch epoch, BlockHeader header) {
    return new Block(
        new Leaf(view, epoch, parent.height().next(), parent.commitment(), header.commitment()),
        header);
  }

  /** Returns the leaf's commitment. */
  public Hash commitment() {
    return leaf.commitment();
  }

  /** Returns the leaf's view. */
  public View view() {
    return leaf.view();
  }

  /** Returns the leaf's height. */
  public BlockHeight height() {
    return leaf.height();
  }

  /** Writes the canonical encoding. */
  public CanonicalWriter write(CanonicalWriter writer) {
    return header.write(leaf.write(writer));
  }

  /** Reads a value written by {@link #write}. */
  public static Block read(CanonicalReader reader) throws DecodeException {
    Leaf leaf = Leaf.read(reader);
    BlockHeader header = BlockHeader.read(reader);
    if (!leaf.header().equals(header.commitment())) {
      throw new DecodeException("the leaf commits to another header");
    }
    return new Block(leaf, header);
  }

  @Override
  public String toString() {
    return leaf.toString();
  }
}
