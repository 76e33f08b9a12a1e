package io.hotshot4j.examples.l2adaptor;

import io.hotshot4j.adaptor.internal.AdaptorClients;
import io.hotshot4j.adaptor.internal.CursorReader;
import io.hotshot4j.adaptor.internal.Identity;
import io.hotshot4j.adaptor.internal.SubmitApi;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.BatchWriter;
import io.hotshot4j.ethereum.internal.l1.FinalityPoller;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.l2adaptor.chain.RollupId;
import io.hotshot4j.examples.l2adaptor.chain.Terms;
import io.hotshot4j.examples.l2adaptor.feed.AnvilNode;
import io.hotshot4j.examples.l2adaptor.feed.Feed;
import io.hotshot4j.examples.l2adaptor.feed.RollupNode;
import io.hotshot4j.examples.l2adaptor.outbox.Outbox;
import io.hotshot4j.examples.l2adaptor.rpc.Backend;
import io.hotshot4j.examples.l2adaptor.rpc.RpcServer;
import io.hotshot4j.examples.l2adaptor.setup.KnownContract;
import io.hotshot4j.examples.l2adaptor.writer.RollupWriter;
import io.hotshot4j.examples.l2adaptor.writer.TransactionBatches;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.program.internal.seats.TableSettings;
import io.hotshot4j.program.internal.seats.TableUrls;
import io.hotshot4j.settlement.L1Contracts;
import io.hotshot4j.settlement.internal.shared.LightClientCalls;
import io.hotshot4j.support.internal.lifecycle.CloseableStack;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a rollup's wallets, HotShot, the rollup node and L1. Runs from construction until it is
 * closed, and can be embedded in a rollup node's process. Thread-safe.
 */
public final class Adaptor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Adaptor.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final CloseableStack parts =
      new CloseableStack(e ->
          LOG.warn(
              "closing failed; the shutdown continues. Please report this bug with the stack trace",
              e));

  private final RpcServer server;

  /**
   * Starts an adaptor that refuses any chain without the checkpoint, if there is one.
   *
   * @throws IllegalArgumentException with a message for the operator if a component cannot start
   */
  public Adaptor(AdaptorSettings settings, Optional<Checkpoint> checkpoint) {
    this(settings, checkpoint, AnvilNode::new, false);
  }

  /**
   * Starts an adaptor that feeds this node instead of anvil. Reads, such as those of nonces and
   * balances, go to {@link AdaptorSettings#rollup}, which must serve the node's state. A rollup
   * that needs no JSON-RPC uses {@link io.hotshot4j.adaptor.Adaptor}.
   *
   * @throws IllegalArgumentException with a message for the operator if a component cannot start
   */
  public Adaptor(AdaptorSettings settings, Optional<Checkpoint> checkpoint, RollupNode node) {
    this(settings, checkpoint, _ -> node, false);
  }

  private Adaptor(
      AdaptorSettings settings,
      Optional<Checkpoint> checkpoint,
      Function<JsonRpc, RollupNode> node,
      boolean waits) {
    NetworkWait wait = parts.add(new NetworkWait(settings, waits));
    try {
      Hash genesis =
          wait.until(() ->
              KnownNetwork.genesis(settings.genesis(), settings.storage(), settings.sequencers()));
      Optional<EthereumAddress> contract = settings.contract();
      Optional<L1Client> l1 =
          Optional.of(settings.providers())
              .filter(
                  urls -> !urls.isEmpty() && (contract.isPresent() || settings.table().isPresent()))
              .map(urls -> parts.add(L1Client.open(urls)));
      Supplier<List<URI>> seats = seats(l1, settings, genesis);
      JsonRpc rollup = new JsonRpc(settings.rollup(), TIMEOUT);
      Rules rules = new Rules(chainId(rollup));
      long namespace = settings.namespace().orElse(rules.chainId());
      List<Rpc> providers = l1.map(L1Client::patientProviders).orElse(List.of());
      var expected = new KnownContract.Expected(genesis, namespace, settings.firstHeight());
      Optional<Identity> facts =
          contract.flatMap(at -> KnownContract.check(providers, at, settings.storage(), expected));
      long firstHeight = facts.map(Identity::start).or(settings::firstHeight).orElse(1L);
      RollupId id = new RollupId(genesis, namespace, rules.chainId(), firstHeight, contract);
      Optional<Terms> opening =
          contract.isPresent() ? Optional.empty() : Optional.of(settings.opening());
      HotShotClient anybody =
          parts.add(
              wait.until(
                  () -> KnownNetwork.connect(genesis, settings.sequencers(), seats, checkpoint)));
      HotShotClient hotshot = settings.token().map(anybody::withPlainTextToken).orElse(anybody);
      Feed feed = new Feed(hotshot, id, rules, node.apply(rollup), opening, settings.storage());
      Outbox outbox =
          parts.add(
              Outbox.open(SubmitApi.of(hotshot, namespace), rollup, feed, settings.storage()));
      parts.add(feed).start(outbox);
      boolean release2 = facts.filter(Identity::isOfRelease2).isPresent();
      Supplier<TransactionBatches> phase1 =
          () -> TransactionBatches.of(hotshot, id, feed::reached, feed::stage, release2);
      Optional<BatchWriter> writer = Optional.empty();
      Optional<FinalityPoller> settlement = Optional.empty();
      if (settings.writer().isPresent()) {
        L1Client client = l1.orElseThrow();
        Payer payer = Payer.of(settings.key().orElseThrow());
        Supplier<List<URI>> nodes = AdaptorClients.allNodes(settings.sequencers(), seats);
        LightClientCalls calls = parts.add(AdaptorClients.lightClientCalls(hotshot, nodes, client));
        BatchWriter started =
            RollupWriter.startWriter(
                client,
                settings.writer().get(),
                payer,
                hotshot,
                id,
                feed,
                phase1.get(),
                calls,
                settings.storage());
        writer = Optional.of(parts.add(started));
      }
      if (contract.isPresent() && l1.isPresent()) {
        Optional<Duration> interval = Optional.of(settings.interval());
        CursorReader reader = new CursorReader(contract.get(), phase1.get()::parts);
        settlement = Optional.of(parts.add(new FinalityPoller(l1.get(), interval, reader)).start());
      }
      if (contract.isPresent() && writer.isEmpty()) {
        LOG.info("following {} without writing batches: no --sequencer-mnemonic", contract.get());
      }
      Backend backend = new Backend(rollup, rules, outbox, feed, writer, settlement);
      wait.close();
      server =
          parts.add(
              new RpcServer(settings.host(), settings.port(), settings.trustedProxies(), backend));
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

  /**
   * Like the first constructor, but waits while the HotShot nodes are down. Meanwhile the port
   * reports that the adaptor is not ready, and why.
   */
  public static Adaptor startWhenReachable(
      AdaptorSettings settings, Optional<Checkpoint> checkpoint) {
    return new Adaptor(settings, checkpoint, AnvilNode::new, true);
  }

  /** Returns the JSON-RPC port that wallets connect to. */
  public int port() {
    return server.port();
  }

  /** Waits for the first poll, because every configured node may be gone. */
  private Supplier<List<URI>> seats(Optional<L1Client> l1, AdaptorSettings settings, Hash genesis) {
    if (settings.table().isEmpty()) {
      return List::of;
    }
    TableSettings table = settings.table().get();
    L1Contracts contracts = parts.add(L1Contracts.connect(l1.orElseThrow()));
    TableUrls.Source sealed = () -> contracts.memberUrls(table.table().toString(), genesis);
    TableUrls urls = parts.add(new TableUrls(sealed, table.reach(), table.interval()));
    try {
      urls.poll();
      if (urls.get().isEmpty()) {
        urls.poll(); // The first requests of a process may time out on a busy machine.
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return urls.start();
  }

  /**
   * Returns a rollup node's chain id.
   *
   * @throws IllegalArgumentException if the node does not report it
   */
  public static long chainId(JsonRpc rollup) {
    try {
      return rollup.call("eth_chainId").counter();
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "cannot get the chain id from " + rollup.server() + ": " + e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    parts.close();
  }
}
