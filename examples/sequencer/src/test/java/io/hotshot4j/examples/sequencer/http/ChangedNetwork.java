package io.hotshot4j.examples.sequencer.http;

import static io.hotshot4j.query.SampleChain.keys;
import static io.hotshot4j.query.SampleChain.transaction;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.query.SampleChain;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.OptionalInt;

/**
 * The server of founder 3 in a network with a DA committee. At height 2, the founders hand over to
 * keys 3 to 7, who decide block 3. Block 4 is forged by the founders.
 */
public final class ChangedNetwork implements AutoCloseable {
  /** The network's genesis. */
  public static final Genesis GENESIS = SampleChain.DISPERSED;

  private final ApiFixture api = new ApiFixture(GENESIS);

  /** Starts to serve. */
  public ChangedNetwork() {
    api.node.member = OptionalInt.of(3);
    api.decide(api.chain.next(transaction(1, "a")));
    api.decide(api.chain.ending(keys(3, 8), transaction(1, "b")));
    api.decide(api.chain.next(transaction(1, "c")));
    api.decide(api.chain.forgedBy(Epoch.FIRST));
  }

  /** Returns the server's base URL. */
  public String url() {
    return "http://127.0.0.1:" + api.port();
  }

  /** Returns the response of a route. */
  public String get(String path) throws IOException, InterruptedException {
    return new String(api.send(api.request("/v0/" + path)).body(), StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    api.close();
  }
}
