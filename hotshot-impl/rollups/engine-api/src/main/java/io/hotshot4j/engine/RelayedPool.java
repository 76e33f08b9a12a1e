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
 * Connects the node's pool, which holds Ethereum transactions as entries of a payload, to the
 * relay.
 *
 * @param relay empty if the clients are peered instead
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
   * Sends the client the forced transactions among the messages of a decided L1 entry. The client
   * refuses data that is not a transaction.
   */
  void force(L1Entry entry) {
    for (L1Message message : entry.batch().messages()) {
      if (message.namespace() == ExecutionBlock.TRANSACTIONS_NAMESPACE) {
        Bytes raw = message.data();
        relay.ifPresent(it -> it.force(new RawTransaction(RawTransactions.hash(raw), raw)));
      }
    }
  }

  /** Sends the client the transactions for this member's block. */
  CompletableFuture<Void> fill(BuildContext context) {
    List<RawTransaction> pending = context.pending().stream().map(entries::read).toList();
    return relay
        .map(running -> running.offerAll(pending))
        .orElse(CompletableFuture.completedFuture(null));
  }
}
