package io.hotshot4j.examples.evmnode.node;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.engine.EngineApplication;
import io.hotshot4j.engine.EngineClient;
import io.hotshot4j.engine.EngineStatus;
import io.hotshot4j.examples.ethereum.EthereumAddress;
import io.hotshot4j.examples.ethereum.MemberAddress;
import io.hotshot4j.examples.evmnode.http.BlockRoute;
import io.hotshot4j.examples.sequencer.http.NodeGateway;
import io.hotshot4j.examples.sequencer.members.Roster;
import io.hotshot4j.examples.sequencer.node.Execution;
import io.hotshot4j.query.internal.db.ChainReader;
import io.javalin.config.RoutesConfig;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;
import java.util.function.Function;

/** Executes a node's blocks on an execution client, with a new application for each run. */
public final class EngineExecution implements Execution {
  private final EngineClient client;
  private final ExecutionSettings settings;
  private final boolean finalizesOnSettlement;

  /** That of the latest run, which may have ended. Written under this. */
  private volatile Optional<EngineApplication> application = Optional.empty();

  /** Guarded by this. */
  private BlockHeight settled = BlockHeight.GENESIS;

  /** Creates an execution whose blocks are final once decided. It takes over the client. */
  public EngineExecution(EngineClient client, ExecutionSettings settings) {
    this(client, settings, false);
  }

  /**
   * Creates an execution.
   *
   * @param finalizesOnSettlement whether the client's finalized block follows {@link #onSettled}
   */
  public EngineExecution(
      EngineClient client, ExecutionSettings settings, boolean finalizesOnSettlement) {
    this.client = client;
    this.settings = settings;
    this.finalizesOnSettlement = finalizesOnSettlement;
  }

  @Override
  public synchronized Run begin(Genesis genesis, Function<Epoch, Optional<Roster>> rosters) {
    EngineApplication.Builder builder =
        EngineApplication.builder(client, genesis, settings.forks())
            .blockPeriod(settings.blockPeriod())
            .idlePeriod(settings.idlePeriod())
            .finalizeOnSettlement(finalizesOnSettlement)
            .feeRecipients((epoch, proposer) -> feeRecipient(rosters, epoch, proposer));
    settings.buildTime().ifPresent(builder::buildTime);
    EngineApplication begun = builder.build();
    application = Optional.of(begun);
    if (settled.isAfter(BlockHeight.GENESIS)) {
      begun.onSettled(settled);
    }
    return new EngineRun(begun);
  }

  /** Returns a proposer's address, or the zero address if it has none. */
  static Bytes feeRecipient(
      Function<Epoch, Optional<Roster>> rosters, Epoch epoch, Proposer proposer) {
    return rosters
        .apply(epoch)
        .orElseThrow(
            () -> new IllegalStateException("the members of epoch " + epoch + " are not known yet"))
        .seats()
        .get(proposer.index())
        .address()
        .map(MemberAddress::address)
        .orElse(EthereumAddress.ZERO)
        .bytes();
  }

  /** Reports that L1 has settled the chain up to a HotShot height. Later runs learn it too. */
  public synchronized void onSettled(BlockHeight height) {
    if (height.isAfter(settled)) {
      settled = height;
      application.ifPresent(running -> running.onSettled(height));
    }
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
  public void register(RoutesConfig routes, String base, ChainReader chain, NodeGateway node) {
    new BlockRoute(chain, node).register(routes, base);
  }

  @Override
  public void close() {
    client.close();
  }
}
