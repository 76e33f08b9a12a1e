package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.settlement.internal.l1.Confirmations;
import io.hotshot4j.support.internal.http.Http;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Asks the nodes in turn, so that a faulty one costs only a round of the writer. */
public final class NodeBlocks implements Confirmations.Chain {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int MAX_ANSWER = 4 << 20;

  private final Http http = new Http("hotshot-confirm-http", MAX_ANSWER);
  private final Supplier<List<URI>> nodes;
  private URI node;

  /** Creates a source for the API URLs of one or more nodes. */
  public NodeBlocks(Supplier<List<URI>> nodes) {
    this.nodes = nodes;
    this.node = nodes.get().get(0);
  }

  @Override
  public void begin() {
    // The list may rotate, and its order must not decide whose turn it is.
    List<URI> all = nodes.get().stream().distinct().sorted().toList();
    node = all.get((all.indexOf(node) + 1) % all.size());
  }

  @Override
  public Block block(long height) throws IOException {
    try {
      return Block.read(get("/v0/availability/leaf/" + height));
    } catch (DecodeException e) {
      throw malformed(e);
    }
  }

  @Override
  public List<Hash> path(long height, long until) throws IOException {
    CanonicalReader answer = get("/v0/block-state/" + until + "/" + height);
    try {
      Block.read(answer);
      Block.read(answer);
      answer.bytes(MAX_ANSWER, "commit proof");
      return BlockProof.read(answer).path();
    } catch (DecodeException e) {
      throw malformed(e);
    }
  }

  private CanonicalReader get(String path) throws IOException {
    return new CanonicalReader(Bytes.wrap(http.getBinary(node, path, TIMEOUT)));
  }

  private IOException malformed(DecodeException e) {
    return new IOException(Http.origin(node) + " sent a malformed answer", e);
  }
}
