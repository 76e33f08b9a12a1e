package io.hotshot4j.adaptor.internal;

import io.hotshot4j.client.ClientException;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.client.NamespaceBlocks;
import io.hotshot4j.client.NamespaceStream;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Read access to a rollup's namespace on a HotShot network. The functions throw a {@link
 * ClientException} if no node completes a request. Thread-safe.
 *
 * @param read opens a stream of verified blocks at a height
 * @param height gives the height of the latest block that a node has proven
 * @param requireBlock throws a node's reason if no node serves the block at a height
 */
public record Namespace(LongFunction<Reader> read, LongSupplier height, LongConsumer requireBlock) {
  /** Returns read access to a namespace through a HotShot client. */
  public static Namespace of(HotShotClient client, long namespace) {
    return of(() -> client, namespace);
  }

  /**
   * Returns read access to a namespace through the HotShot client that {@code client} supplies at
   * each call.
   */
  public static Namespace of(Supplier<HotShotClient> client, long namespace) {
    return new Namespace(
        from -> reader(client.get().stream(namespace, from)),
        () -> client.get().height(),
        height -> client.get().block(height));
  }

  private static Reader reader(NamespaceStream stream) {
    return new Reader(stream::next, stream::close);
  }

  /** Waits for the next blocks of a namespace's stream. */
  public interface Poll {
    /** Returns the next blocks, or empty if none arrive in this time. */
    Optional<NamespaceBlocks> next(Duration timeout) throws InterruptedException;
  }

  /**
   * An open stream of a namespace's verified blocks: {@code poll} waits for the next ones, and
   * {@code end} closes the stream.
   */
  public record Reader(Poll poll, Runnable end) implements AutoCloseable {
    @Override
    public void close() {
      end.run();
    }
  }
}
