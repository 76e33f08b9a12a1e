package io.hotshot4j.server.internal.program;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.micrometer.HotShotMeters;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Libsecp256k1;
import io.hotshot4j.program.internal.cli.Program;
import io.hotshot4j.program.internal.cli.SqliteLibrary;
import io.hotshot4j.program.internal.commands.MemberKey;
import io.hotshot4j.program.internal.http.ApiSettings;
import io.hotshot4j.program.internal.http.Guards;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.program.internal.metrics.Meters;
import io.hotshot4j.program.internal.options.AgeRetention;
import io.hotshot4j.program.internal.options.MeshSettings;
import io.hotshot4j.program.internal.options.Retain;
import io.hotshot4j.program.internal.recovery.ExternalState;
import io.hotshot4j.program.internal.recovery.Reporter;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.server.internal.api.RollupApi;
import io.hotshot4j.server.internal.api.StartingApi;
import io.hotshot4j.server.internal.log.LogOutput;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateBuilder;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.transport.tcp.MeshTransport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running node with its HTTP servers. */
final class RollupNode implements AutoCloseable {
  static final String DATABASE = "machine-state.db";

  private static final Logger LOG = LoggerFactory.getLogger(RollupNode.class);

  /**
   * The SQLite URL options. They select write-ahead logging, because by default reads would wait
   * for each checkpoint.
   */
  private static final String SQLITE_OPTIONS = "?journal_mode=WAL&synchronous=NORMAL";

  private final Resources parts = new Resources();
  private final StartedNode started;

  /** Starts the node, or closes what it has opened and throws. */
  RollupNode(Definition definition, RunArguments given, Program command, boolean warmsUp) {
    ApiSettings api = given.api.at(given.host, given.port);
    // Check files and ports now: the servers start last, when the member may already have signed.
    Guards.open(api.access()).close();
    List<Integer> ports =
        Stream.of(given.port, given.operatorPort, given.mesh.get().port())
            .filter(it -> it != 0)
            .toList();
    if (Set.copyOf(ports).size() < ports.size()) {
      throw new ProgramException("--port, --operator-port and --peer-port need different ports");
    }
    requireFree(given.host, given.port, "--host and --port");
    requireFree(ApiSettings.LOOPBACK, given.operatorPort, "--operator-port");
    if (given.page != null && !Files.isDirectory(given.page)) {
      throw new ProgramException("--page: " + given.page + " is not a directory");
    }
    NodeHome home = NodeHome.of(given.home);
    KeyPair key = key(home, given, command);
    Optional<Genesis> named = Optional.ofNullable(given.genesis).map(GenesisFile::read);
    WithoutL1.requireSameKind(
        definition,
        named
            .or(home::genesis)
            .orElseThrow(() ->
                new ProgramException(
                    "a new node needs --genesis, the file from "
                        + command.names().command("genesis"))));
    LogOutput.setNode(key.publicKey().toString());
    SqliteLibrary.place(Optional.of(given.home));
    try {
      NodeHome locked = parts.open(home::lock);
      StateBuilder<?> node =
          node(definition.machine(), locked, key, given).tables(definition.types().tables());
      named.ifPresent(node::genesis);
      if (warmsUp) {
        warmUp(node);
      }
      try (StartingApi probes = new StartingApi(api)) {
        node.engine(it -> it.onStartStep(probes::onStep));
        started =
            parts.open(() ->
                definition.hasL1()
                    ? StartedNode.onL1(onL1(definition, node, given, command).key(key))
                    : StartedNode.withoutL1(node));
      }
      started
          .rollup()
          .ifPresent(it -> given.epochs.get().uncertifiedEnd().ifPresent(it::allowUncertifiedEnd));
      if (given.operatorPort != 0) {
        parts.open(() ->
            new OperatorRoutes(started, key, UUID.randomUUID().toString())
                .serve(given.operatorPort));
      }
      serve(definition, given, api, key.publicKey());
    } catch (RuntimeException e) {
      parts.close();
      throw e;
    }
    LOG.info("node {} serves users on port {} of {}", key.publicKey(), given.port, given.host);
  }

  private static void warmUp(StateBuilder<?> node) {
    node.warmUp();
    if (LogOutput.hideWarmUp()) {
      node.with(new RollupWorkload());
    }
  }

  private static void requireFree(String host, int port, String options) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(host, port));
    } catch (IOException e) {
      throw new ProgramException(
          "cannot listen on port %s of %s (%s): check %s"
              .formatted(port, host, e.getMessage(), options),
          e);
    }
  }

  /**
   * Reads the node's key pair from its file. It never creates one, so that a wrong directory or a
   * missing disk does not start a node with a new identity.
   */
  private static KeyPair key(NodeHome home, RunArguments given, Program command) {
    if (given.key == null && Files.notExists(home.keyFile())) {
      throw new ProgramException(
          home.keyFile()
              + " is missing: restore it, name the key with --key, or create one with "
              + command.names().command("keys --member"));
    }
    return MemberKey.read(
        Objects.requireNonNullElse(given.key, home.keyFile()), given.passwordFile, command);
  }

  private static StateBuilder<?> node(
      StateMachine<?> machine, NodeHome home, KeyPair key, RunArguments given) {
    MeshSettings mesh = given.mesh.get();
    List<PublicKey> denied = given.mesh.denied();
    Timing timing = given.timing.get();
    // As a URI, because the driver would take a question mark in the path for its options.
    String database = "jdbc:sqlite:" + home.path().resolve(DATABASE).toUri() + SQLITE_OPTIONS;
    StateBuilder<?> node = ReplicatedState.builder(machine, Backend.jdbc(database));
    Optional.ofNullable(given.receiptBytes).ifPresent(node::retainedReceiptBytes);
    Retain retain = given.retain;
    if (retain != null) {
      retain
          .age()
          .ifPresentOrElse(
              age -> node.with(new AgeRetention(age)),
              () -> node.options(it -> it.withRetainedBlocks(retain.blocks())));
      if (retain.equals(Retain.ALL)) {
        // An empty archive then executes every block, instead of beginning at a snapshot.
        node.engine(it -> it.retainedHistory((_, _) -> true));
      }
    }
    return node.home(home)
        .readAhead(given.simulates)
        .engine(it -> it.workerThreads(given.workerThreads))
        .crypto(Libsecp256k1.addTo(Ed25519.suite(key)))
        .transport(local -> MeshTransport.open(mesh.options(local)))
        .options(it -> it.withTiming(timing))
        .engine(given.epochs.get()::applyTo)
        .engine(it -> it.deny(denied));
  }

  private static Rollup.Builder<?> onL1(
      Definition definition, StateBuilder<?> node, RunArguments given, Program command) {
    Rollup.Builder<?> builder =
        Rollup.builder(node, String.valueOf(given.bridge), given.l1.providers);
    definition.balances().ifPresent(builder::balances);
    given.l1.payer(command.environment()).ifPresent(builder::payer);
    Optional.ofNullable(given.stakeTable).map(String::valueOf).ifPresent(builder::stakeTable);
    Optional.ofNullable(given.postInterval).ifPresent(builder::interval);
    Optional.ofNullable(given.pollInterval).ifPresent(builder::pollInterval);
    Optional.ofNullable(given.trustedEpoch).ifPresent(builder::trustedEpoch);
    return builder.gasPerDay(given.gas.gasPerDay()).maxGasPrice(given.gas.maxGasPrice());
  }

  private void serve(
      Definition definition, RunArguments given, ApiSettings settings, PublicKey key) {
    ReplicatedState<?> node = started.state();
    Meters meters = parts.open(Meters::new);
    HotShotMeters.following(node::engine).bindTo(meters.registry());
    HotShotMeters.ofState(node::metrics).bindTo(meters.registry());
    RollupApi.Builder api =
        RollupApi.of(node)
            .recovery(new Reporter(key, ExternalState.NONE))
            .types(definition.types())
            .simulations(given.simulates)
            .metrics(meters.registry());
    if (started.rollup().isPresent()) {
      Rollup<?> rollup = started.rollup().get();
      HotShotMeters.ofEthereum(() -> rollup.status().metrics(Instant.now()))
          .bindTo(meters.registry());
      api.bridge(rollup, String.valueOf(given.bridge));
    }
    Optional.ofNullable(given.publicL1).ifPresent(api::l1Url);
    definition.packagedPage().ifPresent(base -> api.packagedPage(definition.loader(), base));
    Optional.ofNullable(given.page)
        .or(definition::page)
        .filter(Files::isDirectory)
        .ifPresent(api::page);
    parts.open(() -> api.start(settings));
  }

  ReplicatedState<?> state() {
    return started.state();
  }

  /** Returns a rollup's first problem with L1, if it has one. */
  Optional<String> problem() {
    return started.rollup().flatMap(Rollup::problem);
  }

  @Override
  public void close() {
    parts.close();
  }
}
