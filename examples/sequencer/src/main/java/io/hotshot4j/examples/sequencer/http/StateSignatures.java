package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.Parameters;
import io.hotshot4j.settlement.types.EndSignatures;
import io.hotshot4j.settlement.types.FinalizedState;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Serves this member's signature that a block is final, for contracts on other chains. The node
 * signs only blocks that it has decided, and each height has one, so anyone may ask at any time.
 * Also serves each epoch's committee and its stored signatures on the epoch's last block.
 */
record StateSignatures(Chain chain, SettlementLookups verdicts, NodeGateway node) {
  void register(RoutesConfig routes, String base) {
    routes.get(base + "/state-signature/block/{height}", this::sign);
    routes.get(base + "/state-signature/epoch/{epoch}", this::signers);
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

  record Seat(String address, long stake) {}

  record End(State state, List<String> signatures, boolean complete) {
    static End of(EndSignatures end) {
      return new End(
          State.of(end.state()),
          end.signatures().stream().map(Shapes::hex).toList(),
          end.complete());
    }
  }

  record Signers(long epoch, List<Seat> committee, @Nullable End end) {}

  private void sign(Context context) throws IOException {
    Block block = chain.block(Parameters.height(context, "height")).block();
    long height = block.height().value();
    Genesis genesis = node.genesis().orElseThrow(() -> chain.unknown(height));
    Epoch epoch = block.leaf().epoch();
    if (signers(genesis, epoch).stakeOf(node.ethereumKey().address()) == 0) {
      throw ApiError.notFound(
          "no_signature",
          "contracts do not accept this node's signature; send the request to a member of epoch "
              + epoch);
    }
    if (genesis.availability().isDispersed()) {
      Deferred request = Deferred.of(context);
      Handler answer = c -> sign(c, genesis, verdicts.settled(block), verdicts.rootBelow(height));
      context.future(() ->
          verdicts
              .await(request, height, SettlementLookups.deadline(Duration.ZERO), verdicts::has)
              .thenRun(() -> request.run(answer)));
      return;
    }
    if (height > 0) {
      chain.requireProvable(height);
    }
    sign(context, genesis, block, chain.reader().treeBelow(height).root());
  }

  private void sign(Context context, Genesis genesis, Block block, Hash rootBelow)
      throws IOException {
    EthereumKey key = node.ethereumKey();
    FinalizedState state =
        FinalizedState.at(
            block,
            rootBelow,
            forContracts(roster(genesis, FinalizedState.epochAfter(block))).hash());
    if (!node.maySignStates()) {
      throw ApiError.unavailable(
          "not_running", "this node signs no state now; see its /readyz and /v0/status/l1");
    }
    if (!node.trustsBlockTree()) { // Checked after the read: a snapshot revokes the trust first.
      throw Lookups.cannotTell("database", "the members have not confirmed its block tree");
    }
    try {
      node.recordSignedState();
    } catch (IOException _) {
      throw ApiError.unavailable(
          "not_running", "this node signs no state, because it cannot write to its directory");
    }
    Json.write(
        context,
        new Signed(
            State.of(state),
            key.address().toString(),
            Shapes.hex(key.sign(state.signingHash(genesis.hash())).encoded())));
  }

  private void signers(Context context) throws IOException {
    Epoch epoch = new Epoch(Parameters.height(context, "epoch"));
    List<Seat> seats =
        signers(node.genesis().orElseThrow(node::notStarted), epoch).stakes().entrySet().stream()
            .map(seat -> new Seat(seat.getKey().toString(), seat.getValue()))
            .toList();
    Json.write(
        context,
        new Signers(epoch.value(), seats, node.endSignatures(epoch).map(End::of).orElse(null)));
  }

  private EthereumCommittee signers(Genesis genesis, Epoch epoch) {
    if (genesis.availability().isDispersed()) {
      EpochHistory known = chain.epochs().through(epoch);
      verdicts.requireVersion(known.membership(epoch).orElseGet(known::latest));
    }
    Roster roster = roster(genesis, epoch);
    if (!roster.hasAddresses()) {
      throw ApiError.notFound(
          "no_addresses",
          "the members of epoch %s have no valid Ethereum addresses, so contracts cannot verify their signatures"
              .formatted(epoch));
    }
    return forContracts(roster);
  }

  static EthereumCommittee forContracts(Roster roster) {
    return EthereumCommittee.ofAddresses(roster.committee(), roster.addresses());
  }

  /**
   * Returns an epoch's members. Those of the first epoch come from the genesis if necessary, so
   * they are known even before consensus has started.
   */
  private Roster roster(Genesis genesis, Epoch epoch) {
    return node.roster(epoch)
        .or(() -> Optional.of(genesis).filter(_ -> epoch.equals(Epoch.FIRST)).map(Roster::of))
        .orElseThrow(() ->
            ApiError.notFound(
                "unknown_epoch",
                "this node does not know the members of epoch %s yet; try again later"
                    .formatted(epoch)));
  }
}
