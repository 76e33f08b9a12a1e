package io.hotshot4j.examples.evmnode.demo;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotshot4j.examples.ethereum.JsonRpcClient;
import io.hotshot4j.examples.ethereum.JsonRpcException;
import io.hotshot4j.examples.sequencer.demo.DemoException;
import io.hotshot4j.examples.sequencer.demo.NodeClient;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;

/**
 * A member and its execution client.
 *
 * @param number counts from 1
 * @param client the client's process; empty if the user runs it
 */
public record Member(
    int number,
    Service node,
    Optional<Service> client,
    NodeClient api,
    URI ethUrl,
    JsonRpcClient eth) {
  /** Calls the client, which must answer. */
  public JsonNode call(String method, Object... parameters) {
    try {
      return callAgainIfClosed(method, parameters);
    } catch (IOException | JsonRpcException e) {
      throw new DemoException(
          "%s failed on client %s: %s".formatted(method, number, e.getMessage()), e);
    }
  }

  /** A client may close an idle connection just as it is reused. */
  private JsonNode callAgainIfClosed(String method, Object... parameters) throws IOException {
    try {
      return eth.call(method, parameters);
    } catch (IOException e) {
      return eth.call(method, parameters);
    }
  }

  /** Returns the client's block with a tag; empty if it has none or does not answer. */
  public Optional<ClientBlock> find(String tag) {
    try {
      return Optional.of(eth.call("eth_getBlockByNumber", tag, false))
          .filter(JsonNode::isObject)
          .map(ClientBlock::of);
    } catch (IOException | JsonRpcException e) {
      return Optional.empty();
    }
  }

  /** Returns the client's block with a tag, which must exist. */
  public ClientBlock block(String tag) {
    JsonNode block = call("eth_getBlockByNumber", tag, false);
    if (!block.isObject()) {
      throw new DemoException("client %s has no block %s".formatted(number, tag));
    }
    return ClientBlock.of(block);
  }

  /** Returns the client's block with a number, which must exist. */
  public ClientBlock block(long blockNumber) {
    return block("0x" + Long.toHexString(blockNumber));
  }

  /** Returns the number of the client's finalized block. */
  public long finalized() {
    return block("finalized").number();
  }

  /** Returns the body of a route of the member's API, if the request succeeds. */
  public Optional<JsonNode> get(String route) {
    return api.get(route).filter(answer -> answer.status() == 200).map(NodeClient.Answer::body);
  }
}
