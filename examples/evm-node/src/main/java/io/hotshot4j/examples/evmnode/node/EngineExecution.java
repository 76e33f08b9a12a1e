package io.hotshot4j.examples.evmnode.node;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.engine.EngineApplication;
import io.hotshot4j.engine.EngineClient;
import io.hotshot4j.engine.EngineStatus;
import io.hotshot4j.engine.ExecutionBlock;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.MemberAddress;
import io.hotshot4j.examples.evmnode.bridge.Funding;
import io.hotshot4j.examples.evmnode.exits.ExitExchange;
import io.hotshot4j.examples.evmnode.exits.ExitRoute;
import io.hotshot4j.examples.evmnode.exits.Exits;
import io.hotshot4j.examples.evmnode.http.BlockRoute;
import io.hotshot4j.examples.evmnode.http.FeesRoute;
import io.hotshot4j.examples.evmnode.settlement.SettlementArguments;
import io.hotshot4j.examples.sequencer.http.NodeGateway;
import io.hotshot4j.examples.sequencer.node.Execution;
import io.hotshot4j.examples.sequencer.node.SequencerException;
import io.hotshot4j.l1.L1Bridge;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.L1Source;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.program.internal.http.WebServer;
import io.hotshot4j.program.internal.seats.TableSettings;
import io.hotshot4j.program.internal.seats.TableUrls;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.query.Pruner;
import io.hotshot4j.settlement.Ethereum;
import io.hotshot4j.settlement.L1Contracts;
import io.javalin.config.RoutesConfig;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Executes a node's blocks on an execution client, with a new application for each run. */
public final class EngineExecution implements Execution {
  private static final Logger LOG = LoggerFactory.getLogger(EngineExecution.class);

  private final EngineClient client;
  private final Rpc eth;
  private final Builders builders;
  private final SettlementArguments settlement;

  /** That of the latest run, which may have ended. */
  private volatile Optional<EngineApplication> application = Optional.empty();

  private volatile Optional<NodeRun> latest = Optional.empty();
  private volatile Optional<L1Position> position = Optional.empty();
  private volatile Optional<TableSettings> table = Optional.empty();
  private volatile Supplier<List<URI>> seats = List::of;
  private volatile Optional<Exits> exits = Optional.empty();

  /** Creates the builder of each run's application, with the operator's options. */
  public interface Builders {
    /** Returns a builder. {@code own} is the account that belongs to the node's key. */
    EngineApplication.Builder create(EngineClient client, Genesis genesis, EthereumAddress own);
  }

  /**
   * Creates an execution, which takes over the client.
   *
   * @param eth the client's JSON-RPC API
   */
  public EngineExecution(
      EngineClient client, Rpc eth, Builders builders, SettlementArguments settlement) {
    this.client = client;
    this.eth = eth;
    this.builders = builders;
    this.settlement = settlement;
  }

  /** Adds what an EVM chain needs to the node's connection to L1. */
  public void addTo(
      Ethereum.Builder ethereum, Optional<EthereumAddress> stakeTable, Funding funding) {
    ethereum.allowBridge(
        bridge -> client.objectionToExit(bridge.exit()).or(() -> underfunding(funding, bridge)));
    table = stakeTable.flatMap(settlement::seats);
    settlement.applyTo(ethereum, table.map(_ -> () -> seats.get()));
    if (settlement.finalizes()) {
      ethereum.onSettled(height -> application.orElseThrow().onSettled(height));
    }
  }

  private Optional<String> underfunding(Funding funding, L1Bridge bridge) {
    NodeRun run = latest.orElseThrow();
    L1Client l1 = run.find(L1Client.class).orElseThrow();
    String address = "0x" + bridge.address().toHex();
    return funding.objection(run.genesis(), bridge, () -> l1.balance(address));
  }

  @Override
  public Optional<L1Position> l1Position() {
    return position;
  }

  @Override
  public List<NodeExtension> keepIn(Path directory, Pruner pruner, NodeGateway node) {
    Exits kept =
        new Exits(directory, pruner::stored, () -> node.l1Follower().flatMap(L1Follower::exit));
    pruner.copyWith(kept);
    exits = Optional.of(kept);
    return List.of(
        new ExitExchange(
            kept, client::numberOf, () -> position.isPresent() && node.trustsBlockTree()));
  }

  @Override
  public EngineApplication begin(NodeRun run, Function<Epoch, Optional<Roster>> rosters) {
    latest = Optional.of(run);
    table.ifPresent(it -> followSeats(run, it));
    EngineApplication.Builder builder =
        builders
            .create(client, run.genesis(), accountOf(run))
            .snapshots(true) // The engine sees them only if the node prunes.
            .finalizeOnSettlement(settlement.finalizes())
            .feeRecipients((epoch, proposer) -> feeRecipient(rosters, epoch, proposer));
    followL1(builder, run.l1Source());
    EngineApplication begun = builder.build();
    application = Optional.of(begun);
    return begun;
  }

  private static EthereumAddress accountOf(NodeRun run) {
    try {
      return MemberAddress.decode(run.memberData()).address();
    } catch (DecodeException e) {
      throw new IllegalStateException("the node has no Ethereum key", e);
    }
  }

  private void followSeats(NodeRun run, TableSettings table) {
    // The node closes the client.
    L1Contracts l1 = L1Contracts.connect(run.find(L1Client.class).orElseThrow());
    TableUrls.Source source = () -> l1.memberUrls(table.table().toString(), run.genesis().hash());
    seats = run.own(new TableUrls(source, table.reach(), table.interval())).start();
  }

  /** A network whose blocks are too small for a batch keeps running, and never gets one. */
  private void followL1(EngineApplication.Builder builder, L1Source follower) {
    L1Source source =
        new L1Source() {
          @Override
          public Optional<L1Entry> entry(Optional<L1Position> parent, Committee committee) {
            return follower.entry(parent, committee);
          }

          @Override
          public void onDecided(Optional<L1Position> decided) {
            position = decided;
            follower.onDecided(decided);
          }
        };
    try {
      builder.followL1(source, Ed25519.verifier());
    } catch (IllegalArgumentException e) {
      if (!follower.equals(L1Source.NONE)) {
        throw new SequencerException(e.getMessage() + ": start the node without --l1-inbox", e);
      }
      builder.followL1(L1Source.NONE, Ed25519.verifier());
    }
  }

  /** Returns a proposer's address, or the zero address if it has none. */
  static Bytes feeRecipient(
      Function<Epoch, Optional<Roster>> rosters, Epoch epoch, Proposer proposer) {
    return rosters
        .apply(epoch)
        .orElseThrow(
            () -> new IllegalStateException("the members of epoch " + epoch + " are not known yet"))
        .addresses()
        .get(proposer.index());
  }

  /** Execution blocks without transactions are logged at DEBUG level. */
  @Override
  public void log(DecidedBlock decided) {
    try {
      ExecutionBlock.of(decided.payload()).ifPresent(block -> log(decided, block));
    } catch (DecodeException _) {
      // The application reports that and stops the node.
    }
  }

  private static void log(DecidedBlock decided, ExecutionBlock block) {
    block
        .l1Entry()
        .map(L1Entry::batch)
        .filter(batch -> !batch.messages().isEmpty())
        .ifPresent(batch ->
            LOG.info(
                "execution block {} delivers the messages {} to {} from L1",
                block.number(),
                batch.first(),
                batch.position().next() - 1));
    int count = block.transactions().size();
    LOG.atLevel(count > 0 ? Level.INFO : Level.DEBUG)
        .log(
            "decided execution block {} at height {} in view {}: {} transactions, hash {}",
            block.number(),
            decided.height(),
            decided.view(),
            count,
            block.hash());
  }

  @Override
  public Optional<String> trouble() {
    return status().flatMap(EngineStatus::trouble);
  }

  private Optional<EngineStatus> status() {
    return application.map(EngineApplication::status);
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    new EngineMeters(this::status).bindTo(registry);
  }

  @Override
  public String submitRefusal() {
    return "this node of an EVM chain takes no transactions; send them to its execution client"
        + " with eth_sendRawTransaction";
  }

  @Override
  public String describeRoutes() {
    return new String(
        WebServer.resource(BlockRoute.class, "openapi-paths.json"), StandardCharsets.UTF_8);
  }

  @Override
  public void register(RoutesConfig routes, String base, ChainReader chain, NodeGateway node) {
    new BlockRoute(chain, node, () -> status().map(EngineStatus::anchorNumber).orElse(0L))
        .register(routes, base);
    new ExitRoute(exits, chain).register(routes, base);
    new FeesRoute(eth, () -> latest.map(EngineExecution::accountOf)).register(routes, base, node);
  }

  @Override
  public void close() {
    client.close();
  }
}
