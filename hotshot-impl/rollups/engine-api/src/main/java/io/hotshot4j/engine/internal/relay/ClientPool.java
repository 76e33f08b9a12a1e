package io.hotshot4j.engine.internal.relay;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transaction pool of an execution client. New transactions are found with a filter or, if the
 * client has none, by listing the whole pool. Not thread-safe.
 */
final class ClientPool {
  private static final Logger LOG = LoggerFactory.getLogger(ClientPool.class);

  private final JsonRpc rpc;
  private boolean subscribed;
  private boolean listed;
  private @Nullable String filter;

  /** Receives the pending transactions found in the execution client's pool. */
  interface Receiver {
    boolean knows(Hash hash);

    void accept(Hash hash, Bytes raw);

    /** Reports a transaction that cannot be relayed. */
    void skip(Hash hash, String reason);
  }

  ClientPool(JsonRpc rpc) {
    this.rpc = rpc;
  }

  /** Adds a transaction. It is no failure if the client rejects it or has it already. */
  void add(Bytes raw) throws JsonException {
    try {
      rpc.call("eth_sendRawTransaction", raw);
    } catch (RpcErrorException e) {
      LOG.debug("the execution client did not take a transaction: {}", e.getMessage());
    }
  }

  /**
   * Passes to the receiver the execution client's pending transactions that it does not know yet.
   */
  void poll(Receiver receiver) throws JsonException {
    try {
      if (!subscribed) {
        subscribe();
      }
      if (filter != null && listed) {
        changes(filter, receiver);
      } else {
        scan(receiver);
      }
    } catch (JsonException e) {
      subscribed = false; // After a restart, the filter's ID may be that of another user's filter.
      throw e;
    }
  }

  /**
   * Makes the next poll list the whole pool. The client's pending-transaction filter stays, with
   * what it has collected.
   */
  void rescan() {
    listed = false;
  }

  private void subscribe() throws JsonException {
    try {
      filter = rpc.call("eth_newPendingTransactionFilter").text();
    } catch (RpcErrorException _) {
      filter = null;
    }
    subscribed = true;
    rescan(); // A filter does not report what is in the pool already.
  }

  private void scan(Receiver receiver) throws JsonException {
    listed = true;
    try {
      list(receiver);
    } catch (JsonException e) {
      if (filter == null) {
        throw e instanceof RpcErrorException
            ? new RpcException(
                "the client offers neither eth_newPendingTransactionFilter nor txpool_content; enable"
                    + " one of them ("
                    + e.getMessage()
                    + ")")
            : e;
      }
    }
  }

  private void changes(String id, Receiver receiver) throws JsonException {
    List<Json> hashes;
    try {
      hashes = rpc.call("eth_getFilterChanges", id).items();
    } catch (RpcErrorException _) {
      subscribe(); // The filter has expired, or the client has restarted.
      return;
    }
    for (Json item : hashes) {
      fetch(item.hash(), receiver);
    }
  }

  private void fetch(Hash hash, Receiver receiver) throws JsonException {
    if (receiver.knows(hash)) {
      return;
    }
    Json transaction;
    try {
      transaction = rpc.call("eth_getTransactionByHash", hash);
    } catch (RpcErrorException _) {
      rescan(); // While Geth builds its index, a transaction that has left the pool is an error.
      return;
    }
    if (!transaction.isNull() && transaction.field("blockNumber").isNull()) {
      encode(hash, transaction, receiver);
    }
  }

  private void list(Receiver receiver) throws JsonException {
    Json content;
    try {
      content = rpc.call("txpool_content");
    } catch (RpcErrorException e) {
      for (Json entry : listOnBesu(e)) {
        fetch(entry.field("hash").hash(), receiver);
      }
      return;
    }
    List<Json> transactions = new ArrayList<>();
    for (Json account : content.field("pending").values()) {
      transactions.addAll(account.values());
    }
    for (Json transaction : transactions) {
      Hash hash = transaction.field("hash").hash();
      if (!receiver.knows(hash)) {
        encode(hash, transaction, receiver);
      }
    }
  }

  /**
   * Lists the pool with Besu's own method, since Besu lacks {@code txpool_content}. If that fails
   * too, it throws the original error, which is the useful one for any other client.
   */
  private List<Json> listOnBesu(JsonException original) throws JsonException {
    try {
      return rpc.call("txpool_besuTransactions").items();
    } catch (RpcErrorException _) {
      throw original;
    }
  }

  private static void encode(Hash hash, Json transaction, Receiver receiver) {
    try {
      receiver.accept(hash, RawTransactions.encode(transaction));
    } catch (JsonException e) {
      receiver.skip(hash, String.valueOf(e.getMessage()));
    }
  }
}
