package io.hotshot4j.engine;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.engine.internal.relay.RawTransaction;
import io.hotshot4j.engine.internal.relay.RawTransactions;
import io.hotshot4j.engine.internal.relay.Relay;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.light.NamespacedTransaction;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Connects the node's transaction pool, which holds Ethereum transactions as payload entries, to
 * the {@link Relay} that exchanges them with the execution client.
 *
 * @param relay empty if the execution clients gossip transactions among themselves instead
 */
record RelayedPool(Optional<Relay> relay, PoolEntries entries) {
  RelayedPool(Optional<Relay> relay) {
    this(relay, new PoolEntries());
  }

  void start(HotShotNode node) {
    Submissions submissions = new Submissions(node);
    relay.ifPresent(started -> started.start(submissions::submit, submissions::leads));
  }

  long relayed() {
    return relay.map(Relay::relayed).orElse(0L);
  }

  Optional<String> objectionTo(Transaction transaction) {
    if (!NamespacedTransaction.hasNamespace(transaction)
        || NamespacedTransaction.namespaceOf(transaction) != ExecutionBlock.TRANSACTIONS_NAMESPACE
        || relay.isEmpty()) {
      return Optional.of("send transactions to the execution client with eth_sendRawTransaction");
    }
    relay.get().offer(entries.read(transaction));
    return Optional.empty();
  }

  Optional<String> objectionToPending(Transaction transaction) {
    return relay.isEmpty() || relay.get().expire(entries.read(transaction).hash())
        ? Optional.of("no execution client has included the transaction")
        : Optional.empty();
  }

  /**
   * Sends the execution client the transactions that users have submitted through L1 (forced
   * transactions), from a decided batch of L1 messages. The client refuses data that is not a
   * transaction.
   */
  void force(L1Entry entry) {
    for (L1Message message : entry.batch().messages()) {
      if (message.namespace() == ExecutionBlock.TRANSACTIONS_NAMESPACE) {
        Bytes raw = message.data();
        relay.ifPresent(it -> it.force(new RawTransaction(RawTransactions.hash(raw), raw)));
      }
    }
  }

  /**
   * Sends the execution client the node's pending transactions, for the block that this member is
   * about to build.
   */
  CompletableFuture<Void> fill(BuildContext context) {
    List<RawTransaction> pending = context.pending().stream().map(entries::read).toList();
    return relay
        .map(running -> running.offerAll(pending))
        .orElse(CompletableFuture.completedFuture(null));
  }
}
