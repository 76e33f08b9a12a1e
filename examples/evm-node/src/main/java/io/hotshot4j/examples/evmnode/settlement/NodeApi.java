package io.hotshot4j.examples.evmnode.settlement;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.common.text.Urls;
import io.hotshot4j.examples.ethereum.BoundedHttp;
import io.hotshot4j.examples.l2adaptor.writer.Problems;
import io.hotshot4j.light.BlockProof;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Fetches the parts of a proof from the first node that has them. The contract verifies them. */
final class NodeApi {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final BoundedHttp http = new BoundedHttp(Duration.ofSeconds(10), 4 << 20);
  private final List<URI> nodes;

  /**
   * Where a node says that an execution block is.
   *
   * @param height of the HotShot block that carries it
   */
  record Place(Hash hash, long height) {}

  private interface Request<T> {
    T from(URI node) throws IOException, DecodeException;
  }

  NodeApi(List<URI> nodes) {
    this.nodes = List.copyOf(nodes);
  }

  Hash genesis() throws IOException {
    return ask(
        "the genesis",
        node -> Hash.parse(http.getJson(node, "/v0/config/genesis").path("hash").asText()));
  }

  Place place(long number) throws IOException {
    return ask(
        "execution block " + number,
        node -> {
          JsonNode block = http.getJson(node, "/v0/evm/block/" + number);
          return new Place(Hash.parse(block.path("hash").asText()), block.path("height").asLong());
        });
  }

  Block block(long height) throws IOException {
    return ask(
        "HotShot block " + height,
        node -> Block.read(binary(node, "/v0/availability/leaf/" + height)));
  }

  /** Returns the encoded proof that a block is below the one at {@code until}. */
  Bytes blockProof(long height, long until) throws IOException {
    return ask(
        "the proof of HotShot block " + height,
        node -> {
          CanonicalReader answer = binary(node, "/v0/block-state/" + until + "/" + height);
          Block.read(answer);
          return BlockProof.read(answer).write(new CanonicalWriter(1024)).toBytes();
        });
  }

  private CanonicalReader binary(URI node, String path) throws IOException {
    URI place = URI.create(node.toString().replaceFirst("/+$", "") + path);
    BoundedHttp.Answer answer =
        http.send(HttpRequest.newBuilder(place).header("Accept", "application/octet-stream"));
    if (answer.status() != 200) {
      throw new IOException(
          JSON.readTree(answer.body()).path("message").asText("status " + answer.status()));
    }
    return new CanonicalReader(Bytes.wrap(answer.body()));
  }

  private <T> T ask(String what, Request<T> request) throws IOException {
    List<String> problems = new ArrayList<>();
    for (URI node : nodes) {
      try {
        return request.from(node);
      } catch (IOException | DecodeException | IllegalArgumentException e) {
        problems.add(Urls.origins(node.toString()) + ": " + Problems.text(e));
      }
    }
    throw new IOException(
        "no node in --sequencer-url returns " + what + ": " + String.join("; ", problems));
  }
}
