package io.hotshot4j.examples.evmnode.bridge;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.common.ProgramException;
import io.hotshot4j.examples.evmnode.settlement.NodeApi;
import io.hotshot4j.examples.evmnode.settlement.Nodes;
import io.hotshot4j.examples.l2adaptor.writer.BridgeContract;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import io.hotshot4j.support.internal.http.Rpc;
import io.hotshot4j.support.internal.http.RpcErrorException;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.text.Problems;
import java.io.IOException;
import java.math.BigInteger;

/**
 * A bridge on L1, and nodes of the chain that it was deployed for.
 *
 * @param exit the address on that chain to which withdrawals are sent
 */
record Link(Rpc l1, BridgeContract bridge, EthereumAddress exit, Nodes nodes) {
  /** Checks that the address has a bridge for the nodes' genesis. */
  static Link of(Rpc l1, EthereumAddress address, Nodes nodes) throws IOException {
    BridgeContract bridge = new BridgeContract(l1, address);
    String noBridge = address + " is not a bridge; check --bridge";
    EthereumAddress exit;
    try {
      exit = bridge.exit().orElseThrow(() -> new IOException(noBridge));
    } catch (RpcErrorException e) {
      throw new IOException(noBridge + " (" + Problems.text(e) + ")", e);
    }
    Hash ofBridge = bridge.genesis();
    Hash ofNodes = nodes.ask(NodeApi::genesis);
    if (!ofBridge.equals(ofNodes)) {
      throw new IOException(
          ("the bridge belongs to the chain with genesis %s, but the nodes run %s; check --bridge"
                  + " and --sequencer-url")
              .formatted(ofBridge, ofNodes));
    }
    return new Link(l1, bridge, exit, nodes);
  }

  /**
   * Returns how far the chain has followed this bridge.
   *
   * @throws IOException if it follows none yet
   * @throws ProgramException if it follows another one
   */
  L1Position position() throws IOException {
    L1Position position =
        nodes
            .ask(NodeApi::tip)
            .position()
            .orElseThrow(
                () ->
                    new IOException(
                        "the chain does not follow the bridge yet. It starts when the deployment is"
                            + " final on L1 and its members run with --l1-inbox "
                            + bridge.address()));
    if (!position.inbox().equals(bridge.address().bytes())) {
      throw new ProgramException(
          "the chain follows %s, and will never follow %s; check --bridge"
              .formatted(new EthereumAddress(position.inbox()), bridge.address()));
    }
    // The same account and nonce give the same address on every L1.
    long number = position.block().number();
    Json block = l1.call("eth_getBlockByNumber", Json.quantity(number), false);
    if (block.isNull() || !block.field("hash").hash().equals(position.block().hash())) {
      throw new IOException(
          ("%s does not have the L1 block %d that the chain has reached; check that --l1-provider"
                  + " is up to date and serves the right L1")
              .formatted(l1.server(), number));
    }
    return position;
  }

  /**
   * Waits until the chain follows the bridge, and an L1 block has the confirmation of that.
   *
   * @param block the tag of that block
   */
  void awaitOpen(Progress progress, String block) throws InterruptedException {
    progress.await(
        "the bridge to open",
        "Nothing has been sent",
        () -> {
          L1Position position = position();
          if (bridge.isOpen(block)) {
            return position;
          }
          throw new IOException(
              bridge.isOpen("latest")
                  ? "the confirmation of its first message is not final on L1 yet"
                  : "its first message is not confirmed yet. A node with --light-client, --l1-inbox"
                      + " and --sequencer-mnemonic does that");
        });
  }

  /** Sends a call to the bridge, and returns the receipt. */
  Json transact(EthereumKey payer, Bytes call, BigInteger wei)
      throws IOException, InterruptedException {
    try {
      return bridge.transact(payer, call, wei);
    } catch (RpcErrorException e) {
      throw new IOException(Reverts.explain(e).orElseGet(() -> Problems.text(e)), e);
    }
  }
}
