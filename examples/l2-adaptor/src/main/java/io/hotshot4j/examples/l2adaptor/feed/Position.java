package io.hotshot4j.examples.l2adaptor.feed;

/**
 * The position of a transaction in HotShot's order.
 *
 * @param height the height of its block
 * @param index its index among the namespace's transactions in that block
 */
public record Position(long height, int index) implements Comparable<Position> {
  /** The position before the first transaction. */
  public static final Position START = new Position(0, -1);

  @Override
  public int compareTo(Position other) {
    int order = Long.compare(height, other.height);
    return order == 0 ? Integer.compare(index, other.index) : order;
  }
}
