package io.hotshot4j.examples.evmnode.demo;

import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.examples.sequencer.demo.DemoException;
import io.hotshot4j.examples.sequencer.demo.NodeClient;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * A member and its execution client.
 *
 * @param number counts from 1
 * @param client the client's process; empty if the user runs it
 */
public record Member(
    int number, Service node, Optional<Service> client, NodeClient api, URI ethUrl, JsonRpc eth) {
  /** Calls a method that returns a string. The client must answer. */
  public String call(String method, Object... parameters) {
    try {
      return callAgainIfClosed(method, parameters).text();
    } catch (IOException e) {
      throw failed(method, e);
    }
  }

  private DemoException failed(String method, IOException cause) {
    return new DemoException(
        "%s failed on client %s: %s".formatted(method, number, cause.getMessage()), cause);
  }

  /** A client may close an idle connection just as it is reused. */
  private Json callAgainIfClosed(String method, Object... parameters) throws IOException {
    try {
      return eth.call(method, parameters);
    } catch (RpcErrorException e) {
      throw e;
    } catch (IOException _) {
      return eth.call(method, parameters);
    }
  }

  /** Returns the client's block with a tag; empty if it has none or does not answer. */
  public Optional<ClientBlock> find(String tag) {
    try {
      return Optional.of(ClientBlock.of(eth.call("eth_getBlockByNumber", tag, false)));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** Returns the client's block with a tag, which must exist. */
  public ClientBlock block(String tag) {
    try {
      Json block = callAgainIfClosed("eth_getBlockByNumber", tag, false);
      if (!block.isObject()) {
        throw new DemoException("client %s has no block %s".formatted(number, tag));
      }
      return ClientBlock.of(block);
    } catch (IOException e) {
      throw failed("eth_getBlockByNumber", e);
    }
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
