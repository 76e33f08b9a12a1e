package io.hotshot4j.examples.evmnode.bridge;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.examples.evmnode.settlement.NodeApi;
import io.hotshot4j.examples.evmnode.settlement.Nodes;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.settlement.L1Contracts;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/** Builds the call that has the bridge pay a transfer to its exit address. */
record Claim(
    L1Client l1,
    L1Contracts contracts,
    String bridge,
    EthereumAddress exit,
    Nodes nodes,
    Rpc client,
    Hash hash) {

  /** The number of an execution block, and the index of a transaction in it. */
  record Place(long number, long index) {}

  /** Throws if the client has never seen the transaction. */
  void requireKnown() throws IOException {
    if (client.call("eth_getTransactionByHash", hash.toString()).isNull()) {
      throw new IOException(
          "the client does not know this transaction: it was not executed, or is older than the"
              + " client's index. Check the hash and --eth-url, or add --block and --index");
    }
  }

  /**
   * Returns a call that the bridge accepts now, or empty if it has paid already.
   *
   * @param given where the transfer is, if the client is not to be asked
   * @param onFound receives the place that the transfer's receipt names
   * @throws IOException if there is none yet
   * @throws ProgramException if waiting would not help
   */
  Optional<Bytes> call(Optional<Place> given, Consumer<Place> onFound) throws IOException {
    if (contracts.isPaid(bridge, hash)) {
      return Optional.empty();
    }
    if (contracts.isPaid(bridge, hash, false)) {
      throw new IOException("the bridge has paid the transfer, but L1 has not finalized that");
    }
    Place place = given.isPresent() ? given.get() : find(onFound);
    return Optional.of(nodes.ask(node -> call(node, place.number(), place.index())));
  }

  private Place find(Consumer<Place> onFound) throws IOException {
    Json receipt = client.call("eth_getTransactionReceipt", hash.toString());
    if (receipt.isNull()) {
      throw new IOException("the transfer is not in a block yet");
    }
    Json to = receipt.field("to");
    if (to.isNull() || !to.bytes().equals(exit.bytes())) {
      throw new ProgramException(
          "the transaction is not a transfer to the exit address %s, so the bridge cannot pay it"
              .formatted(exit));
    }
    Place place =
        new Place(
            receipt.field("blockNumber").counter(), receipt.field("transactionIndex").counter());
    onFound.accept(place);
    return place;
  }

  private Bytes call(NodeApi node, long number, long index) throws IOException, DecodeException {
    // All reads name one block, because the light client may get a new state between them.
    long l1Block = l1.head();
    long newest = contracts.settledHeight(bridge, node.genesis(), l1Block);
    NodeApi.Transfer transfer = node.transfer(number, index, newest);
    Bytes bytes = transfer.entry().bytes();
    if (bytes.length() < Long.BYTES
        || !Keccak.hash(bytes.slice(Long.BYTES, bytes.length() - Long.BYTES)).equals(hash)) {
      throw new IOException(
          "the node's block %d lacks the transfer at index %d; check --eth-url, or --block and --index"
              .formatted(number, index));
    }
    NodeApi.Settled settled = transfer.settled();
    try {
      return contracts.proveTransfer(
          bridge,
          l1Block,
          settled.top(),
          settled.block(),
          settled.path(),
          transfer.entry(),
          transfer.proof());
    } catch (IllegalStateException e) {
      throw new ProgramException(String.valueOf(e.getMessage()), e);
    }
  }
}
