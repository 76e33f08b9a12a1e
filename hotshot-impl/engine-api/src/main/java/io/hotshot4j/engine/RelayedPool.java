package io.hotshot4j.engine;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.Role;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.engine.internal.relay.Relay;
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
record RelayedPool(Optional<Relay> relay) {
  void start(HotShotNode node) {
    relay.ifPresent(
        started ->
            started.start(
                raw ->
                    node.submit(ExecutionBlock.entry(ExecutionBlock.TRANSACTIONS_NAMESPACE, raw)),
                () -> node.status().role() == Role.MEMBER));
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
    relay.get().offer(raw(transaction));
    return Optional.empty();
  }

  Optional<String> objectionToPending(Transaction transaction) {
    return relay.isEmpty() || relay.get().expire(raw(transaction))
        ? Optional.of("no execution client has included the transaction")
        : Optional.empty();
  }

  /** Sends the client the transactions for this member's block. */
  CompletableFuture<Void> fill(BuildContext context) {
    List<Bytes> pending = context.pending().stream().map(RelayedPool::raw).toList();
    return relay
        .map(running -> running.offerAll(pending))
        .orElse(CompletableFuture.completedFuture(null));
  }

  private static Bytes raw(Transaction transaction) {
    int prefix = NamespacedTransaction.PREFIX_LENGTH;
    return transaction.bytes().slice(prefix, transaction.bytes().length() - prefix);
  }
}
