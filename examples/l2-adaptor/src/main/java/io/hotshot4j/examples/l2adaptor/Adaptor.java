package io.hotshot4j.examples.l2adaptor;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.client.TransactionStatus;
import io.hotshot4j.examples.ethereum.EthereumAddress;
import io.hotshot4j.examples.ethereum.EthereumKey;
import io.hotshot4j.examples.ethereum.JsonRpcClient;
import io.hotshot4j.examples.ethereum.JsonRpcException;
import io.hotshot4j.examples.l2adaptor.feed.AnvilNode;
import io.hotshot4j.examples.l2adaptor.feed.Feed;
import io.hotshot4j.examples.l2adaptor.outbox.Hotshot;
import io.hotshot4j.examples.l2adaptor.outbox.Nonces;
import io.hotshot4j.examples.l2adaptor.outbox.Outbox;
import io.hotshot4j.examples.l2adaptor.rpc.Methods;
import io.hotshot4j.examples.l2adaptor.rpc.RpcServer;
import io.hotshot4j.examples.l2adaptor.writer.BatchWriter;
import io.hotshot4j.examples.l2adaptor.writer.StateSignatures;
import io.hotshot4j.examples.l2adaptor.writer.WriterSettings;
import io.hotshot4j.light.NamespacedTransaction;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a rollup's wallets, HotShot, the rollup node and L1. Runs from construction until it is
 * closed, and can be embedded in a rollup node's process. Thread-safe.
 */
public final class Adaptor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Adaptor.class);
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** Closed in the opposite order. */
  private final Deque<AutoCloseable> parts = new ArrayDeque<>();

  private final RpcServer server;

  /**
   * Starts an adaptor.
   *
   * @throws IllegalArgumentException with a message for the operator if a component cannot start
   */
  public Adaptor(AdaptorSettings settings) {
    try {
      Hash genesis =
          KnownNetwork.genesis(settings.genesis(), settings.storage(), settings.sequencers());
      HotShotClient anybody = add(HotShotClient.connect(genesis, settings.sequencers()));
      HotShotClient hotshot = settings.token().map(anybody::withToken).orElse(anybody);
      JsonRpcClient rollup = new JsonRpcClient(settings.rollup(), PATIENCE);
      Rules rules = new Rules(chainId(rollup));
      long namespace = settings.namespace().orElse(rules.chainId());
      Nonces nonces = nonces(rollup);
      Outbox outbox = add(Outbox.open(submitting(hotshot, namespace), nonces, settings.storage()));
      resume(outbox, nonces);
      Feed feed = add(Feed.start(hotshot, namespace, rules, new AnvilNode(rollup), outbox));
      Optional<BatchWriter> writer =
          settings.writer().map(how -> add(write(how, settings, hotshot, namespace, rules)));
      server =
          add(
              new RpcServer(
                  settings.host(),
                  settings.port(),
                  settings.trustedProxies(),
                  new Methods(rollup, rules, outbox),
                  () -> problem(feed, writer)));
      LOG.info(
          "rollup chain {} uses namespace {} of network {}; serving wallets on port {}",
          rules.chainId(),
          Long.toUnsignedString(namespace),
          genesis,
          server.port());
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Returns the JSON-RPC port that wallets connect to. */
  public int port() {
    return server.port();
  }

  private <T extends AutoCloseable> T add(T part) {
    parts.push(part);
    return part;
  }

  private static long chainId(JsonRpcClient rollup) {
    try {
      String chainId = rollup.call("eth_chainId").asText();
      return new BigInteger(chainId.replaceFirst("0x", ""), 16).longValueExact();
    } catch (IOException | JsonRpcException | ArithmeticException | NumberFormatException e) {
      throw new IllegalArgumentException(
          "cannot get the chain id from " + rollup.server() + ": " + e, e);
    }
  }

  private static Hotshot submitting(HotShotClient client, long namespace) {
    return new Hotshot() {
      @Override
      public void submit(Bytes envelope) {
        client.submit(namespace, envelope);
      }

      @Override
      public TransactionStatus status(Bytes envelope) {
        Transaction transaction = new NamespacedTransaction(namespace, envelope).toTransaction();
        return client.status(transaction.hash());
      }
    };
  }

  private static Nonces nonces(JsonRpcClient rollup) {
    return account -> {
      try {
        String nonce =
            rollup.call("eth_getTransactionCount", account.toString(), "latest").asText();
        return Long.parseLong(nonce.replaceFirst("0x", ""), 16);
      } catch (JsonRpcException | NumberFormatException e) {
        throw new IOException("cannot get a nonce from " + rollup.server() + ": " + e, e);
      }
    };
  }

  /** What was accepted before the last end goes on from where its accounts are now. */
  private static void resume(Outbox outbox, Nonces nonces) {
    List<EthereumAddress> accounts = outbox.unfinished();
    if (!accounts.isEmpty()) {
      LOG.info("recovered {} pending transactions from the previous run", outbox.size());
    }
    for (EthereumAddress account : accounts) {
      try {
        outbox.resume(account, nonces.of(account));
      } catch (IOException e) {
        throw new IllegalArgumentException(e.getMessage(), e);
      }
    }
  }

  private static BatchWriter write(
      WriterSettings how,
      AdaptorSettings settings,
      HotShotClient hotshot,
      long namespace,
      Rules rules) {
    EthereumKey key =
        settings
            .key()
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "writing to L1 requires a funded account: set --sequencer-mnemonic"));
    return BatchWriter.start(
        how,
        key,
        hotshot,
        namespace,
        rules,
        () -> new StateSignatures(hotshot.genesis(), settings.sequencers()));
  }

  private static String problem(Feed feed, Optional<BatchWriter> writer) {
    String fed = feed.problem();
    return fed.isEmpty() ? writer.map(BatchWriter::problem).orElse("") : fed;
  }

  @Override
  public void close() {
    while (!parts.isEmpty()) {
      try {
        parts.pop().close();
      } catch (Exception e) {
        LOG.warn("closing failed", e);
      }
    }
  }
}
