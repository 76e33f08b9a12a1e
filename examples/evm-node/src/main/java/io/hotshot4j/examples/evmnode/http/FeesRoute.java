package io.hotshot4j.examples.evmnode.http;

import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.sequencer.http.NodeGateway;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.Throttle;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Reports the coins of the account that belongs to the node's key, which receives a member's fees
 * by default. They would be lost with the key.
 *
 * @param client the execution client's JSON-RPC API
 * @param account gives that account, once the node has started
 */
public record FeesRoute(Rpc client, Supplier<Optional<EthereumAddress>> account) {
  /** The gas of two transfers. A wallet that empties an account leaves about the fee of one. */
  private static final BigInteger DUST_GAS = BigInteger.valueOf(2 * 21_000);

  /**
   * The response.
   *
   * @param spendable false if moving the coins would cost about as much as they are worth
   */
  record Answer(String address, String wei, boolean spendable) {}

  /** Adds the route under the path of the API's version. */
  public void register(RoutesConfig routes, String base, NodeGateway node) {
    routes.get(base + "/evm/fees", new Throttle(1).around(context -> answer(context, node)));
  }

  private void answer(Context context, NodeGateway node) throws IOException {
    String address = account.get().orElseThrow(node::notStarted).toString();
    Json.write(context, read(address));
  }

  private Answer read(String address) {
    try {
      BigInteger wei = client.balance(address);
      BigInteger dust = client.call("eth_gasPrice").quantity().multiply(DUST_GAS);
      return new Answer(address, wei.toString(), wei.compareTo(dust) > 0);
    } catch (IOException _) {
      // The failure names the client's host, which is not for the public.
      throw ApiError.unavailable("no_client", "the execution client does not answer");
    }
  }
}
