package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.examples.sequencer.live.MemberPath;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.TransportException;
import io.hotshot4j.transport.cdn.CdnAddress;
import io.hotshot4j.transport.cdn.CdnClient;
import io.hotshot4j.transport.cdn.NetworkConfig;
import io.hotshot4j.transport.nats.NatsOptions;
import io.hotshot4j.transport.nats.NatsTransport;
import io.hotshot4j.transport.tcp.FallbackTransport;
import io.hotshot4j.transport.tcp.MeshOptions;
import io.hotshot4j.transport.tcp.MeshStatus;
import io.hotshot4j.transport.tcp.MeshTransport;
import io.hotshot4j.transport.tcp.PeerAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transports of one {@link Participation}: the mesh, a relay, or both. Decides when the node
 * may start on them. Thread-safe.
 */
final class Links implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Links.class);

  /** Longer than the client's timeouts for one attempt, which do not cover a name lookup. */
  private static final Duration FIRST_ATTEMPT = Duration.ofSeconds(8);

  /** Time after that attempt for the signal, or for a server that starts together with the node. */
  private static final Duration GRACE = Duration.ofSeconds(2);

  private record Cdn(CdnAddress address, CdnConnection connection, CdnClient client) {}

  private final NetworkSettings settings;
  private final Identity identity;
  private final Optional<StateDirectory> state;
  private final RunState runState;
  private final Optional<Timing> storedTiming;
  private final Optional<Cdn> cdn;
  private final Optional<NatsOptions> natsOptions;
  private final Optional<NatsTransport> nats;
  private final CompletableFuture<NetworkConfig> start = new CompletableFuture<>();
  private final OpenParts parts = new OpenParts();
  private volatile Optional<MeshTransport> mesh = Optional.empty();
  private volatile Optional<FallbackTransport> fallback = Optional.empty();

  /**
   * Begins to connect to the relay, if there is one.
   *
   * @param keyInUse whether the CDN server has said that another process has this node's key
   */
  Links(
      SequencerSettings all,
      Identity identity,
      Optional<StateDirectory> state,
      RunState runState,
      boolean keyInUse,
      CdnConnection.Consequences consequences) {
    this.settings = all.network();
    this.identity = identity;
    this.state = state;
    this.runState = runState;
    this.storedTiming = settings.cdn().flatMap(address -> state.flatMap(TimingFile::read));
    this.natsOptions = settings.nats().map(this::natsOptions);
    this.nats = natsOptions.map(options -> parts.add(NatsTransport.open(options)));
    this.cdn =
        settings
            .cdn()
            .map(
                address -> {
                  CdnConnection connection =
                      new CdnConnection(address, runState, keyInUse, consequences);
                  CdnClient client =
                      CdnClient.create(identity.clientOptions(address, all), connection);
                  return new Cdn(address, connection, parts.add(client));
                });
  }

  private NatsOptions natsOptions(NetworkSettings.Nats given) {
    NatsOptions options;
    try {
      options =
          NatsOptions.of(
                  identity.genesis().orElseThrow(), Ed25519.suite(identity.key()), given.urls())
              .withSubjectPrefix(given.subjectPrefix());
      options = given.credentials().map(options::withCredentialsFile).orElse(options);
      options = given.authorities().map(options::withCaFile).orElse(options);
    } catch (IllegalArgumentException e) {
      throw new SequencerException("cannot use the --nats options: " + e.getMessage(), e);
    }
    LOG.info("using {}", options);
    return options;
  }

  // ---------------------------------------------------------------- when to start

  /** Returns a stage that completes when the engine may start; call it once. */
  CompletionStage<NetworkConfig> start() {
    if (cdn.isPresent()) {
      awaitSignal(cdn.get());
    } else if (settings.mesh().isPresent()) {
      startWith(settings.timing());
    } else {
      // The engine would block in its start, and nothing could say why.
      nats.orElseThrow()
          .reportTo(
              problem ->
                  problem.ifPresentOrElse(
                      why -> runState.stillDisconnected("waiting for NATS: " + why),
                      () -> startWith(settings.timing())));
    }
    return start;
  }

  private boolean startWith(Timing timing) {
    Genesis genesis = identity.genesis().orElseThrow();
    return start.complete(
        new NetworkConfig(
            genesis, timing, false, genesis.committee().indexOf(identity.key().publicKey())));
  }

  private void awaitSignal(Cdn server) {
    // A server lets a non-member resume before it says that the key is in use.
    CompletableFuture<Void> cleared =
        settings.mesh().isPresent()
            ? server.connection().cleared()
            : CompletableFuture.completedFuture(null);
    server
        .client()
        .network()
        .thenCompose(network -> cleared.thenApply(nothing -> network))
        // Not on the client's thread: this writes a file.
        .thenAcceptAsync(this::onSignal, task -> new Thread(task, "sequencer-signal").start())
        .whenComplete(
            (nothing, failure) -> {
              if (failure != null) {
                start.completeExceptionally(failure);
              }
            });
    // A new node always waits: the server starts a new network only when all members are there.
    boolean knowsPeers =
        settings.mesh().filter(it -> storedTiming.isPresent() || !it.peers().isEmpty()).isPresent();
    if (identity.hasRun() && knowsPeers) {
      // A server that answers within the client's timeouts has its say before the node signs.
      server
          .connection()
          .cleared()
          .completeOnTimeout(null, FIRST_ATTEMPT.toMillis(), TimeUnit.MILLISECONDS)
          .thenRunAsync(
              () -> startWithout(server),
              CompletableFuture.delayedExecutor(GRACE.toMillis(), TimeUnit.MILLISECONDS));
    }
  }

  private void startWithout(Cdn server) {
    if (!parts.isClosed()
        && !server.connection().isKeyInUse()
        && startWith(storedTiming.orElse(settings.timing()))) {
      LOG.warn(
          "starting without the CDN server at {}, with the {} timing",
          server.address(),
          storedTiming.isPresent() ? "stored" : "default");
    }
  }

  /** Also after a start without the server, whose timing then applies from the next start. */
  private void onSignal(NetworkConfig network) {
    synchronized (this) {
      if (!parts.isClosed() && !storedTiming.equals(Optional.of(network.timing()))) {
        state.ifPresent(directory -> TimingFile.write(directory, network.timing()));
      }
    }
    start.complete(network);
  }

  // ---------------------------------------------------------------- the transport

  /**
   * Opens the mesh, and returns the transport for the engine.
   *
   * @return empty if another process turns out to have this node's key
   */
  Optional<Transport> open(Genesis genesis) {
    Optional<Transport> relay = cdn.map(server -> server.client().transport()).or(() -> nats);
    if (cdn.isEmpty()) {
      runState.connected("starting");
    } else if (settings.mesh().isPresent() && !cdn.get().connection().useMesh()) {
      return Optional.empty();
    }
    mesh = settings.mesh().flatMap(given -> listen(given, genesis));
    if (mesh.isEmpty()) {
      return relay;
    }
    fallback = relay.map(second -> parts.add(FallbackTransport.of(mesh.get(), second)));
    return Optional.of(fallback.isPresent() ? fallback.get() : mesh.get());
  }

  private Optional<MeshTransport> listen(NetworkSettings.Mesh given, Genesis genesis) {
    MeshOptions options =
        MeshOptions.of(genesis, Ed25519.suite(identity.key()))
            .withPeers(given.peers())
            .withPort(given.port())
            .withObservers(given.observers());
    options = given.advertised().isEmpty() ? options : options.withAdvertised(given.advertised());
    options = given.host().map(options::withHost).orElse(options);
    options = relayHost().map(options::withRouteTo).orElse(options);
    options = state.map(StateDirectory::peers).map(options::withAddressFile).orElse(options);
    MeshTransport opened;
    try {
      opened = parts.add(MeshTransport.open(options));
    } catch (TransportException e) {
      if (cdn.isPresent() && given.equals(NetworkSettings.Mesh.DEFAULTS)) {
        // Nobody has asked for the mesh, and an upgrade must not stop a node that ran before.
        LOG.warn(
            "cannot open the mesh, so this node depends on the CDN server: {}", e.getMessage());
        return Optional.empty();
      }
      throw new SequencerException(e.getMessage() + "; check --peer-port and --peer-host", e);
    }
    LOG.info("the mesh listens on {}", opened.address());
    if (given.port() == 0
        && cdn.isEmpty()
        && nats.isEmpty()
        && genesis.committee().indexOf(identity.key().publicKey()).isPresent()) {
      LOG.warn(
          "no --peer-port: the mesh listens on {}; if other nodes list this one in --peers, set"
              + " --peer-port to that port",
          opened.address());
    }
    return Optional.of(opened);
  }

  private Optional<String> relayHost() {
    return cdn.map(server -> server.address().host())
        .or(
            () ->
                natsOptions.map(
                    it ->
                        PeerAddress.parse(it.serverUrls().get(0).replaceFirst("^\\w+://", ""))
                            .host()));
  }

  /** Returns the path to a peer that is present. A direct link that is in doubt does not count. */
  MemberPath pathTo(PeerId peer) {
    MemberPath relay = cdn.isPresent() ? MemberPath.CDN : MemberPath.NATS;
    if (fallback.isEmpty()) {
      return mesh.isPresent() ? MemberPath.DIRECT : relay;
    }
    return fallback
        .get()
        .path(peer)
        .map(path -> path == FallbackTransport.Path.FIRST ? MemberPath.DIRECT : relay)
        .orElse(MemberPath.NONE);
  }

  Optional<MeshStatus> meshStatus() {
    return mesh.map(MeshTransport::status);
  }

  /** Synchronized, so that nothing is written to the state directory afterwards. */
  @Override
  public synchronized void close() {
    parts.close();
  }
}
