package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.TreeCertificate;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.node.internal.CertifiedSettlementTree;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects a quorum's signatures on the {@link OwnTree}, for a snapshot or before pruning. Any
 * thread may call {@link #certify}, also before the engine runs. One thread calls {@code tick}.
 */
public final class TreeCertifier {
  private static final Logger LOG = LoggerFactory.getLogger(TreeCertifier.class);

  /**
   * How many calls of {@link #tick} to wait for a quorum's signatures, because the members of an
   * ended epoch may never answer.
   */
  private static final int MAX_TICKS = 240;

  private record Request(long height, CompletableFuture<CertifiedSettlementTree> result) {}

  private final Queue<Request> requests = new ConcurrentLinkedQueue<>();
  private volatile long every = Long.MAX_VALUE;
  private long lastHeight;
  private @Nullable TreeRound round;

  /**
   * Has a quorum sign the tree each time it has grown by this many blocks, for a node that prunes
   * without snapshots.
   */
  public void repeatEvery(long blocks) {
    every = blocks;
  }

  /**
   * Returns the tree of blocks up to a decided height, with a quorum's signatures. It completes
   * once this node and a quorum know of each block up to there whether its payload is valid.
   */
  public CompletionStage<CertifiedSettlementTree> certify(long height) {
    Request request = new Request(height, new CompletableFuture<>());
    requests.add(request);
    return request.result();
  }

  void tick(
      List<PeerMessageQueue.Received> messages,
      OwnChain chain,
      Optional<EthereumKey> key,
      Peers peers) {
    OwnTree tree = chain.tree().orElseThrow();
    long top = tree.size() - 1;
    if (requests.isEmpty() && tree.covers(top) && top - lastHeight >= every) {
      lastHeight = top;
      certify(top).whenComplete((_, failure) -> warn(failure));
    }
    Request request = requests.peek();
    if (request == null || request.height() > top) {
      return;
    }
    long height = request.height();
    try {
      if (round == null) {
        round =
            new TreeRound(chain, height, chain.epochs().at(new BlockHeight(height)), key, peers);
      }
      Optional<TreeCertificate> found =
          round.tick(messages, StateCertificate::isComplete, MAX_TICKS);
      if (found.isEmpty()) {
        return;
      }
      BlockTree below =
          tree.below(height)
              .orElseThrow(() -> new IOException("this node has skipped block " + height));
      CertifiedSettlementTree certified = new CertifiedSettlementTree(below, found.get());
      tree.adopt(certified);
      request.result().complete(certified);
    } catch (IOException | UncheckedIOException e) {
      request.result().completeExceptionally(e);
    }
    requests.remove();
    round = null;
  }

  private static void warn(@Nullable Throwable failure) {
    if (failure != null) {
      LOG.warn(
          "pruning waits for a certified settlement tree: {}. Check that a quorum runs with"
              + " settlement, Ethereum addresses and retrieval",
          FailureText.describe(failure));
    }
  }
}
