package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.examples.sequencer.live.MemberPath;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.program.internal.options.MeshSettings;
import io.hotshot4j.program.internal.options.ObserverList;
import io.hotshot4j.transport.ForwardingTransport;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.ReportingTransport;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.TransportException;
import io.hotshot4j.transport.cdn.CdnAddress;
import io.hotshot4j.transport.cdn.CdnClient;
import io.hotshot4j.transport.cdn.CdnClientOptions;
import io.hotshot4j.transport.cdn.CdnStartup;
import io.hotshot4j.transport.nats.NatsOptions;
import io.hotshot4j.transport.nats.NatsTransport;
import io.hotshot4j.transport.tcp.FallbackTransport;
import io.hotshot4j.transport.tcp.MeshOptions;
import io.hotshot4j.transport.tcp.MeshStatus;
import io.hotshot4j.transport.tcp.MeshTransport;
import io.hotshot4j.transport.tcp.PeerAddress;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the transports for one run of the consensus engine: direct peer connections (the mesh), a
 * relay (the CDN server or NATS), or both. Reports the state of the relay connection to {@code
 * /readyz}. Thread-safe.
 */
final class Links implements CdnStartup {
  private static final Logger LOG = LoggerFactory.getLogger(Links.class);

  private final NetworkSettings settings;
  private final NodeRun run;
  private final RunState state;
  private final Optional<NatsOptions> nats;
  private final Consumer<Genesis> onStart;
  private final TransportProblems obstacles;
  private volatile Optional<MeshTransport> mesh = Optional.empty();
  private volatile Optional<FallbackTransport> fallback = Optional.empty();

  /**
   * Whether the node has started with another transport, so that its readiness no longer depends on
   * the CDN server (the relay). Guarded by this.
   */
  private boolean isIndependent;

  /**
   * Whether the node is connected to the CDN server (the relay), which has admitted it. Guarded by
   * this.
   */
  private boolean isRelayed;

  /** Creates the links; {@code onStart} receives the genesis once the node may start. */
  Links(
      NetworkSettings settings,
      NodeRun run,
      RunState state,
      Optional<NatsOptions> nats,
      Consumer<Genesis> onStart) {
    this.settings = settings;
    this.run = run;
    this.state = state;
    this.nats = nats;
    this.onStart = onStart;
    this.obstacles = new TransportProblems(settings);
  }

  /**
   * Returns the options for NATS. {@code owner} must close the list of observers, if it gets one.
   */
  static NatsOptions natsOptions(
      NetworkSettings.Nats given, Identity identity, Consumer<ObserverList> owner) {
    NatsOptions options;
    try {
      options =
          NatsOptions.of(
                  identity.genesis().orElseThrow(), Ed25519.suite(identity.key()), given.urls())
              .withSubjectPrefix(given.subjectPrefix());
      options = given.credentials().map(options::withCredentialsFile).orElse(options);
      options = given.authorities().map(options::withCaFile).orElse(options);
      options = given.allowsPlainText() ? options.withPlainTextLogin() : options;
    } catch (IllegalArgumentException e) {
      throw new SequencerException("cannot use the --nats options: " + e.getMessage(), e);
    }
    if (given.observers().isPresent()) {
      Optional<ObserverList> list = given.observers().get().file().map(ObserverList::new);
      list.ifPresent(owner);
      options = options.withObservers(list.isPresent() ? list.get() : _ -> true);
    }
    LOG.info("using {}", options);
    return options;
  }

  /** Connects to the network, waits until consensus may start, and returns the transport to use. */
  Transport connect(Function<CdnAddress, CdnClientOptions> options) {
    state.explainBy(obstacles);
    if (!run.wasDisplaced()) {
      state.waitingFor(settings.waiting());
    }
    if (settings.cdn().isPresent()) {
      obstacles.ofRelay(Optional.of("no answer yet"));
      return CdnClient.connect(
          run, options.apply(settings.cdn().get()).withMemberData(run.memberData()), this);
    }
    Optional<ReportingTransport> relay = nats.map(it -> watched(run.own(NatsTransport.open(it))));
    if (!hasMesh() && !run.hasRun()) {
      await(relay.orElseThrow());
    }
    return open(run.genesis(), relay.map(Transport.class::cast));
  }

  /**
   * Wraps the NATS transport so that its connection problems also reach {@link TransportProblems}.
   * A transport has only one listener, which the engine or {@link FallbackTransport} replaces.
   */
  private ReportingTransport watched(NatsTransport relay) {
    return new ForwardingTransport(relay) {
      @Override
      public void reportTo(Consumer<Optional<String>> listener) {
        super.reportTo(listener.andThen(obstacles::ofRelay));
      }
    };
  }

  /** Waits for NATS to connect, so that a new node stores nothing before it reaches its network. */
  private void await(ReportingTransport relay) {
    CountDownLatch connected = new CountDownLatch(1);
    relay.reportTo(problem ->
        problem.ifPresentOrElse(
            why -> state.stillDisconnected("waiting for NATS: " + why), connected::countDown));
    try {
      connected.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TransportException("interrupted while waiting for NATS", e);
    }
  }

  @Override
  public boolean hasMesh() {
    return settings.mesh().isPresent();
  }

  @Override
  public boolean knowsPeers() {
    return settings.mesh().filter(given -> !given.peers().isEmpty()).isPresent();
  }

  @Override
  public Transport open(Genesis genesis, Transport relay) {
    return open(genesis, Optional.of(relay));
  }

  private Transport open(Genesis genesis, Optional<Transport> relay) {
    onStart.accept(genesis);
    if (hasMesh() || settings.cdn().isEmpty()) {
      synchronized (this) {
        isIndependent = true;
        state.connected("starting: recovering the stored state; see the log");
      }
    }
    mesh = settings.mesh().flatMap(this::listen);
    if (mesh.isEmpty()) {
      return relay.orElseThrow();
    }
    fallback = relay.map(second -> FallbackTransport.of(mesh.get(), second));
    return fallback.isPresent() ? fallback.get() : mesh.get();
  }

  private Optional<MeshTransport> listen(MeshSettings given) {
    MeshOptions options = given.options(run);
    options = relayHost().map(options::withRouteTo).orElse(options);
    MeshTransport opened;
    try {
      opened = run.own(MeshTransport.open(options));
    } catch (TransportException e) {
      if (settings.cdn().isPresent() && given.equals(MeshSettings.DEFAULTS)) {
        // The mesh is on only by default here, and an upgrade must not stop a node that ran before.
        LOG.warn(
            "cannot open the mesh, so this node depends on the CDN server: {}. Set"
                + " --peer-host and --peer-port, or --transport cdn",
            e.getMessage());
        return Optional.empty();
      }
      throw new SequencerException(e.getMessage() + "; check --peer-port and --peer-host", e);
    }
    LOG.info("the mesh listens on {}", opened.address());
    obstacles.ofMesh(opened::failures);
    if (given.port() == 0
        && settings.cdn().isEmpty()
        && nats.isEmpty()
        && run.genesis().committee().indexOf(run.crypto().signer().publicKey()).isPresent()) {
      LOG.warn(
          "no --peer-port: the mesh listens on {}; if other nodes list this one in --peers, set"
              + " --peer-port to that port",
          opened.address());
    }
    return Optional.of(opened);
  }

  private Optional<String> relayHost() {
    return settings
        .cdn()
        .map(CdnAddress::host)
        .or(() ->
            nats.map(it ->
                PeerAddress.parse(it.serverUrls().getFirst().replaceFirst("^\\w+://", "")).host()));
  }

  /**
   * Returns the network path to a reachable peer. A direct link that is suspected to have failed
   * does not count.
   */
  MemberPath pathTo(PeerId peer) {
    MemberPath relay = settings.cdn().isPresent() ? MemberPath.CDN : MemberPath.NATS;
    if (fallback.isEmpty()) {
      return mesh.isPresent() ? meshPathTo(peer) : relay;
    }
    return fallback
        .get()
        .path(peer)
        .map(path -> path == FallbackTransport.Path.FIRST ? meshPathTo(peer) : relay)
        .orElse(MemberPath.NONE);
  }

  private MemberPath meshPathTo(PeerId peer) {
    return mesh.orElseThrow().isRelayed(peer) ? MemberPath.RELAYED : MemberPath.DIRECT;
  }

  Optional<MeshStatus> meshStatus() {
    return mesh.map(MeshTransport::status);
  }

  @Override
  public synchronized void onConnected(CdnAddress server) {
    isRelayed = true;
    obstacles.ofRelay(Optional.empty());
    if (!isIndependent) {
      state.connected(
          "connected to the CDN server at " + server + ", waiting for the start signal");
    }
  }

  @Override
  public synchronized void onDisconnected(String reason) {
    isRelayed = false;
    obstacles.ofRelay(Optional.of(reason));
    if (!isIndependent) {
      state.disconnected(settings.waiting() + ": " + reason);
    }
  }

  @Override
  public void onProgress(int connected, int expected) {
    String advice = "; start the other members with the same --cdn-url, or check the server's -n";
    state.waitingFor(
        connected + "/" + expected + " nodes connected" + (connected < expected ? advice : ""));
  }

  @Override
  public synchronized void onNotice(String text) {
    if (!isRelayed) {
      obstacles.ofRelay(Optional.of(text));
    }
    state.stillDisconnected(settings.waiting() + ": " + text);
  }
}
