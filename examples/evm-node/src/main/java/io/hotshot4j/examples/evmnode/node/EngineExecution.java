package io.hotshot4j.examples.evmnode.node;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.engine.EngineApplication;
import io.hotshot4j.engine.EngineClient;
import io.hotshot4j.engine.EngineStatus;
import io.hotshot4j.examples.evmnode.exits.ExitRoute;
import io.hotshot4j.examples.evmnode.exits.Exits;
import io.hotshot4j.examples.evmnode.http.BlockRoute;
import io.hotshot4j.examples.evmnode.settlement.SettlementSettings;
import io.hotshot4j.examples.sequencer.http.NodeGateway;
import io.hotshot4j.examples.sequencer.node.Execution;
import io.hotshot4j.examples.sequencer.node.SequencerException;
import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.l1.L1Source;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.query.Pruner;
import io.hotshot4j.settlement.Settlement;
import io.javalin.config.RoutesConfig;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/** Executes a node's blocks on an execution client, with a new application for each run. */
public final class EngineExecution implements Execution {
  private final EngineClient client;
  private final ExecutionSettings settings;
  private final Optional<SettlementSettings> settlement;

  /** That of the latest run, which may have ended. */
  private volatile Optional<EngineApplication> application = Optional.empty();

  private volatile MeterRegistry meters = new CompositeMeterRegistry();
  private volatile L1Source source = L1Source.NONE;
  private volatile boolean readsL1;
  private volatile Optional<Settlement> signer = Optional.empty();
  private volatile Optional<Exits> exits = Optional.empty();

  /**
   * Creates an execution, which takes over the client.
   *
   * @param settlement empty if the node does not use L1
   */
  public EngineExecution(
      EngineClient client, ExecutionSettings settings, Optional<SettlementSettings> settlement) {
    this.client = client;
    this.settings = settings;
    this.settlement = settlement;
  }

  @Override
  public void configure(L1Follower.Builder follower) {
    follower.allowBridge(
        bridge ->
            signer
                .orElseThrow()
                .objectionToBridge(bridge, settings.bridgeEpoch())
                .or(() -> client.objectionToExit(bridge.exit())));
    readsL1 = true;
  }

  @Override
  public void settleWith(Settlement given) {
    signer = Optional.of(given);
  }

  @Override
  public void follow(L1Source given) {
    source = given;
  }

  @Override
  public void keepIn(Path directory, Pruner pruner, NodeGateway node) {
    Exits kept =
        new Exits(directory, pruner::stored, () -> node.l1Follower().flatMap(L1Follower::exit));
    pruner.copyWith(kept);
    exits = Optional.of(kept);
  }

  @Override
  public Run begin(Genesis genesis, Function<Epoch, Optional<Roster>> rosters) {
    EngineApplication.Builder builder =
        EngineApplication.builder(client, genesis, settings.forks())
            .snapshots(true) // The engine sees them only if the node prunes.
            .blockPeriod(settings.blockPeriod())
            .idlePeriod(settings.idlePeriod())
            .approveFeeAddresses(settings.approvesFeeAddresses())
            .finalizeOnSettlement(settlement.filter(SettlementSettings::finalizes).isPresent())
            .feeRecipients((epoch, proposer) -> feeRecipient(rosters, epoch, proposer));
    settings.buildTime().ifPresent(builder::buildTime);
    settings.feeAddress().ifPresent(builder::feeAddress);
    followL1(builder);
    EngineApplication begun = builder.build();
    application = Optional.of(begun);
    return new EngineRun(begun, settlement, meters);
  }

  /** A network whose blocks are too small for a batch keeps running, and never gets one. */
  private void followL1(EngineApplication.Builder builder) {
    try {
      builder.followL1(source, Ed25519.verifier());
    } catch (IllegalArgumentException e) {
      if (readsL1) {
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

  @Override
  public Optional<String> trouble() {
    return status().flatMap(EngineStatus::trouble);
  }

  private Optional<EngineStatus> status() {
    return application.map(EngineApplication::status);
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    meters = registry;
    new EngineMeters(this::status).bindTo(registry);
  }

  @Override
  public String submitRefusal() {
    return "this node of an EVM chain takes no transactions; send them to its execution client"
        + " with eth_sendRawTransaction";
  }

  @Override
  public void register(RoutesConfig routes, String base, ChainReader chain, NodeGateway node) {
    new BlockRoute(chain, node, () -> status().map(EngineStatus::anchorNumber).orElse(0L))
        .register(routes, base);
    new ExitRoute(exits, chain).register(routes, base);
  }

  @Override
  public void close() {
    client.close();
  }
}
