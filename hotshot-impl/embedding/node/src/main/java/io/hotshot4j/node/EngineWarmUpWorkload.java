package io.hotshot4j.node;

import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.support.internal.warmup.WarmUpWorkload;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Warms up the engine, with an application that accepts every block. */
final class EngineWarmUpWorkload implements WarmUpWorkload, DispersedApplication {
  @Override
  public Client start(Network network) {
    List<Node> members = new ArrayList<>();
    for (Path home : network.homes()) {
      members.add(
          network.own(
              Node.builder(NodeHome.of(home))
                  .genesis(network.genesis())
                  .transport(network::connect)
                  .application(_ -> this)
                  .start()));
    }
    return number -> {
      Transaction transaction = Transaction.of(Bytes.wrap(WarmUpWorkload.transaction(number)));
      WarmUpWorkload.await(
          WarmUpWorkload.choose(members, number).engine().submitForReceipt(transaction));
    };
  }

  @Override
  public CompletionStage<Verdict> validateHeader(Block block, StateRef parentState) {
    return CompletableFuture.completedStage(Verdict.accept(parentState));
  }

  @Override
  public CompletionStage<Void> onDecideHeader(Block block, CommitProof proof) {
    return CompletableFuture.completedStage(null);
  }

  @Override
  public CompletionStage<Void> onPayload(BlockHeight height, Payload payload) {
    return CompletableFuture.completedStage(null);
  }
}
