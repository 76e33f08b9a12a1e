package io.hotshot4j.state.internal.bridge;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.internal.BridgeAccess;
import io.hotshot4j.state.internal.exec.BridgeLedger;
import io.hotshot4j.state.internal.exec.L1ProgressTable;
import io.hotshot4j.state.internal.exec.StateKeyProofFactory;
import io.hotshot4j.state.internal.front.ConsistentReads;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.internal.wire.L1EntryCodec;
import io.hotshot4j.state.request.RequestException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Reads the L1 bridge's account and withdrawals, with their proofs, from a node's state. */
public final class BridgeReads implements BridgeAccess {
  private final ConsistentReads.Source node;
  private volatile Optional<BridgeProofCache> kept = Optional.empty();

  /** Creates an instance that reads from a node, also after its engine has restarted. */
  public BridgeReads(ConsistentReads.Source node) {
    this.node = node;
  }

  @Override
  public boolean isIdle(Payload payload) throws DecodeException {
    return L1EntryCodec.isIdle(payload);
  }

  @Override
  public boolean isNotRetained(HotShotException failure) {
    return failure instanceof RequestException it
        && it.reason() == RequestException.Reason.NOT_RETAINED;
  }

  @Override
  public CompletableFuture<Long> withdrawals() {
    return read(0, BridgeLedger::count);
  }

  @Override
  public CompletableFuture<Account> proveLatest() {
    return node.reads().withBlock(Optional.empty(), BridgeReads::prove);
  }

  @Override
  public CompletableFuture<Account> proveAt(BlockHeight height) {
    return node.reads().withBlock(Optional.of(height), BridgeReads::prove);
  }

  @Override
  public CompletableFuture<Account> proveNewBlock() {
    return node.reads().withNewBlock(BridgeReads::prove);
  }

  @Override
  public synchronized void keepProofs(boolean isWanted) {
    if (isWanted != kept.isPresent()) {
      kept = isWanted ? Optional.of(new BridgeProofCache()) : Optional.empty();
    }
    node.reads().onCommit(version -> kept.ifPresent(cache -> cache.add(version)));
  }

  @Override
  public Optional<Account> keptProofs(BlockHeight height) {
    return kept.flatMap(cache -> cache.at(height));
  }

  static Account prove(Block block, Trie state) {
    return new Account(
        block,
        L1ProgressTable.position(state),
        BridgeLedger.of(state).count(),
        StateKeyProofFactory.position(state),
        StateKeyProofFactory.account(state));
  }

  @Override
  public CompletableFuture<List<Claim>> claims(Bytes to, long fromIndex, long count, int limit) {
    return read(
        count,
        account ->
            account
                .withdrawals(to, fromIndex)
                .takeWhile(each -> each.index() < count)
                .limit(limit)
                .map(each -> account.claim(each.index(), count))
                .toList());
  }

  private <T> CompletableFuture<T> read(long count, Function<BridgeLedger, T> query) {
    return node.reads()
        .latest(state -> {
          BridgeLedger account = BridgeLedger.of(state);
          if (account.count() < count) {
            throw new RequestException(
                RequestException.Reason.UNAVAILABLE,
                false,
                "this node has %d of %d withdrawals; wait until it has caught up, or ask another"
                    .formatted(account.count(), count));
          }
          return query.apply(account);
        });
  }
}
