package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.examples.common.http.ApiError;
import io.hotshot4j.examples.common.http.Json;
import io.hotshot4j.examples.ethereum.EthereumCommittee;
import io.hotshot4j.examples.ethereum.EthereumKey;
import io.hotshot4j.examples.ethereum.FinalizedState;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * What this member signs for contracts on other chains: that a block is final. Only what this node
 * has decided itself is signed, and of that there is but one truth, so it may be asked at any time.
 */
final class StateSignatures {
  private final Chain chain;
  private final NodeGateway node;

  /** Each address in it is proven by a signature, which is checked once. */
  private volatile @Nullable EthereumCommittee known;

  StateSignatures(Chain chain, NodeGateway node) {
    this.chain = chain;
    this.node = node;
  }

  void register(RoutesConfig routes, String base) {
    routes.get(base + "/state-signature/block/{height}", this::sign);
  }

  record State(
      long epoch,
      long height,
      String leaf,
      String blocks,
      long timestampMillis,
      long nextEpoch,
      String nextCommittee) {
    static State of(FinalizedState state) {
      return new State(
          state.epoch(),
          state.height(),
          state.leaf().toString(),
          state.blocks().toString(),
          state.timestampMillis(),
          state.nextEpoch(),
          state.nextCommittee().toString());
    }
  }

  record Signed(State state, String address, String signature) {}

  private void sign(Context context) throws IOException {
    Block block = chain.block(Parameters.height(context, "height")).block();
    Genesis genesis = node.genesis().orElseThrow(() -> chain.unknown(block.height().value()));
    @Nullable EthereumCommittee before = known;
    EthereumCommittee committee = before == null ? committee(genesis) : before;
    known = committee;
    EthereumKey key = node.ethereumKey();
    if (committee.stakeOf(key.address()) == 0) {
      throw ApiError.notFound(
          "no_signature",
          "contracts do not accept this node's signature; send the request to a member");
    }
    if (block.height().value() > 0) {
      chain.requireProvable(block.height().value());
    }
    long epoch = block.leaf().epoch().value();
    FinalizedState state =
        new FinalizedState(
            epoch,
            block.height().value(),
            block.commitment(),
            chain.reader().treeBelow(block.height().value()).root(),
            block.header().timestampMillis(),
            epoch,
            committee.hash());
    Json.write(
        context,
        new Signed(
            State.of(state),
            key.address().toString(),
            "0x" + key.sign(state.signingHash(genesis.hash())).encoded().toHex()));
  }

  private static EthereumCommittee committee(Genesis genesis) {
    if (genesis.availability().isDispersed()) {
      throw ApiError.notFound(
          "dispersed",
          "this network uses a DA committee, so contracts cannot rely on its blocks; rollups"
              + " need a network in which every member stores every payload");
    }
    try {
      return EthereumCommittee.of(genesis)
          .orElseThrow(
              () ->
                  ApiError.notFound(
                      "no_addresses",
                      "the genesis has no Ethereum addresses for the members, so contracts cannot"
                          + " verify their signatures"));
    } catch (DecodeException e) {
      throw ApiError.notFound(
          "no_addresses", "the Ethereum addresses in the genesis are not valid: " + e.getMessage());
    }
  }
}
