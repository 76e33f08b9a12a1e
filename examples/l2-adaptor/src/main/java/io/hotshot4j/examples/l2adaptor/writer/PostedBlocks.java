package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.adaptor.internal.PostedParts;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.l2adaptor.Rules;
import io.hotshot4j.examples.l2adaptor.chain.Inputs;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Reads a rollup's inputs from its phase 1 contract. Not thread-safe. */
public final class PostedBlocks implements AutoCloseable {
  private final PostedParts parts;

  /** Takes the inputs of one block. */
  public interface Consumer {
    /** Called in the order of the blocks. */
    void accept(Inputs inputs) throws IOException;
  }

  private PostedBlocks(PostedParts parts) {
    this.parts = parts;
  }

  /**
   * Downloads and verifies everything that has been posted.
   *
   * @param pause how much longer to wait after each consecutive failure of the provider
   */
  public static PostedBlocks download(Rpc provider, EthereumAddress rollup, Duration pause)
      throws IOException, InterruptedException {
    return new PostedBlocks(PostedParts.download(provider, rollup, pause));
  }

  /** Delivers each block of which all parts have been posted. */
  public void forEach(Rules rules, Consumer consumer) throws IOException {

    BlockData.Reader reader = new BlockData.Reader(rules);
    parts.forEach((height, part) -> {
      Optional<Inputs> block;
      try {
        block = reader.add(height, part);
      } catch (DecodeException e) {
        throw new IOException(
            "cannot use the data of HotShot block %d on a node of chain %d: %s"
                .formatted(height, rules.chainId(), e.getMessage()),
            e);
      }
      if (block.isPresent()) {
        consumer.accept(block.get());
      }
    });
  }

  @Override
  public void close() throws IOException {
    parts.close();
  }
}
