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

/** Asks the nodes in turn, so that a faulty one costs only a round of the writer. */
public final class NodeBlocks implements Confirmations.Chain {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int MAX_ANSWER = 4 << 20;

  private final Http http = new Http("hotshot-confirm-http", MAX_ANSWER);
  private final List<URI> nodes;
  private int turn;

  /** Creates a source for the API URLs of one or more nodes. */
  public NodeBlocks(List<URI> nodes) {
    this.nodes = List.copyOf(nodes);
  }

  @Override
  public void begin() {
    turn = (turn + 1) % nodes.size();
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
    return new CanonicalReader(Bytes.wrap(http.getBinary(nodes.get(turn), path, TIMEOUT)));
  }

  private IOException malformed(DecodeException e) {
    return new IOException(Http.origin(nodes.get(turn)) + " sent a malformed answer", e);
  }
}
