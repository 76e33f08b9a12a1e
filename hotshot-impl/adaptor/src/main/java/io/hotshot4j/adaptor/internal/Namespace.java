package io.hotshot4j.adaptor.internal;

import io.hotshot4j.client.ClientException;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.client.NamespaceBlocks;
import io.hotshot4j.client.NamespaceStream;
import io.hotshot4j.client.OrderedTransaction;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A rollup's namespace. Its methods throw {@link ClientException} if no node responds. */
public interface Namespace {
  /** A stream of verified blocks. */
  interface Reader extends AutoCloseable {
    /** See {@link NamespaceStream#next(Duration)}. */
    Optional<NamespaceBlocks> next(Duration most) throws InterruptedException;

    @Override
    default void close() {}
  }

  /** Opens a stream that starts at a height. */
  Reader read(long from);

  /** Returns the height of the latest block, as one node claims it. */
  long height();

  /** Throws a node's reason if no node serves the block at a height. */
  void requireBlock(long height);

  /** Groups ordered transactions by block. */
  static List<List<OrderedTransaction>> byBlock(List<OrderedTransaction> transactions) {
    return List.copyOf(
        transactions.stream()
            .collect(
                Collectors.groupingBy(
                    OrderedTransaction::height, TreeMap::new, Collectors.toUnmodifiableList()))
            .values());
  }

  /** Returns a namespace of a client's network. */
  static Namespace of(HotShotClient client, long namespace) {
    return new Namespace() {
      @Override
      public Reader read(long from) {
        NamespaceStream stream = client.stream(namespace, from);
        return new Reader() {
          @Override
          public Optional<NamespaceBlocks> next(Duration most) throws InterruptedException {
            return stream.next(most);
          }

          @Override
          public void close() {
            stream.close();
          }
        };
      }

      @Override
      public long height() {
        return client.height();
      }

      @Override
      public void requireBlock(long height) {
        client.block(height);
      }
    };
  }
}
