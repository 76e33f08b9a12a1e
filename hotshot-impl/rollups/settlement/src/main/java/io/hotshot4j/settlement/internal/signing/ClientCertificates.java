package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.TreeCertificate;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.settlement.types.SettlementTree;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves the {@link SettlementTree}, and members' signatures on it, to clients. All requests share
 * the latest certificate, and one round of collecting signatures at a time. Thread-safe.
 */
final class ClientCertificates implements SettlementTree {
  private static final int MAX_TICKS = 20;

  private record Open(TreeRound round, CompletableFuture<Void> done) {}

  private final OwnChain chain;
  private final OwnTree tree;
  private final Supplier<Optional<EthereumKey>> key;
  private final Peers peers;

  // Guarded by this.
  private final SigningTarget signingTarget = new SigningTarget();
  private Optional<TreeCertificate> latest = Optional.empty();
  private @Nullable Open open;
  private boolean isClosed;

  ClientCertificates(OwnChain chain, Supplier<Optional<EthereumKey>> key, Peers peers) {
    this.chain = chain;
    this.tree = chain.tree().orElseThrow();
    this.key = key;
    this.peers = peers;
  }

  @Override
  public OptionalLong first() {
    return tree.first();
  }

  @Override
  public long size() {
    return tree.size();
  }

  @Override
  public Optional<Block> settled(Block decided) {
    return tree.settled(decided);
  }

  @Override
  public Optional<Hash> rootBelow(long height) {
    return tree.below(height).map(BlockTree::root);
  }

  @Override
  public Optional<List<Hash>> path(long height, long until) {
    return tree.path(height, until);
  }

  @Override
  public synchronized CompletionStage<Bytes> certificate(long height) {
    Membership present = chain.epochs().latest();
    latest = latest.filter(it -> it.signers().equals(present.epoch()));
    long signed = latest.map(TreeCertificate::height).orElse(-1L);
    try {
      if (isClosed) {
        throw new IOException("the node is not running");
      }
      if (!tree.covers(height) || height >= tree.size()) {
        throw new IOException("this node's settlement tree lacks block " + height);
      }
      if (height <= signed) {
        return CompletableFuture.completedStage(latest.orElseThrow().encoded());
      }
      if (open == null) {
        long target = Math.max(height, signingTarget.next(signed, tree.size() - 1));
        open =
            new Open(
                new TreeRound(chain, target, present, key.get(), peers), new CompletableFuture<>());
      }
      return open.done().thenCompose(_ -> certificate(height));
    } catch (IOException e) {
      return CompletableFuture.failedStage(e);
    }
  }

  void tick(List<PeerMessageQueue.Received> messages) {
    Optional<Open> now = open();
    try {
      if (now.isPresent()) {
        Optional<TreeCertificate> found =
            now.get().round().tick(messages, StateCertificate::hasHonestSigner, MAX_TICKS);
        if (found.isPresent()) {
          finish(found);
          now.get().done().complete(null);
        }
      }
    } catch (IOException e) {
      finish(Optional.empty());
      now.get().done().completeExceptionally(e);
    }
  }

  private synchronized Optional<Open> open() {
    return Optional.ofNullable(open);
  }

  private synchronized void finish(Optional<TreeCertificate> found) {
    latest = found.or(() -> latest);
    open = null;
  }

  /** Fails the requests that are waiting for a certificate. */
  void close() {
    synchronized (this) {
      isClosed = true;
    }
    open().ifPresent(it -> it.done().complete(null));
  }
}
