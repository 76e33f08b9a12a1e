package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.examples.ethereum.EthereumAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/** Follows what the rollup contract holds in finalized L1 blocks. Thread-safe. */
public final class Settlement implements AutoCloseable {
  /** Starts polling. */
  public Settlement(List<URI> providers, EthereumAddress contract, Duration interval) {}

  /** Returns the HotShot height below which everything is in a finalized L1 block; 0 if unknown. */
  public long finalizedUntil() {
    return 0;
  }

  @Override
  public void close() {}
}
