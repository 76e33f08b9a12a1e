package io.hotshot4j.examples.evmnode.cli;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.examples.common.cli.L1Arguments;
import io.hotshot4j.examples.common.cli.Programs;
import io.hotshot4j.examples.common.cli.Subcommand;
import io.hotshot4j.examples.common.cli.Values;
import io.hotshot4j.examples.evmnode.bridge.BridgeArguments;
import io.hotshot4j.examples.l2adaptor.writer.BridgeDeployment;
import io.hotshot4j.examples.l2adaptor.writer.Deployment;
import io.hotshot4j.examples.sequencer.node.GenesisFile;
import io.hotshot4j.examples.sequencer.node.SequencerException;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import io.hotshot4j.support.internal.http.Rpc;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Deploys the chain's contracts on L1 and prints their addresses. */
@Command(
    name = "evm-node deploy",
    description =
        "Deploys the chain's light client on L1, and the contract that proves execution blocks"
            + " against it. With --bridge, also deploys and funds its bridge. Prints their addresses.")
final class DeployProgram extends Subcommand {
  @Mixin private L1Arguments l1 = new L1Arguments();

  @Option(
      names = "--genesis",
      required = true,
      paramLabel = "FILE",
      description = "The chain's genesis file, from 'evm-node genesis'. Required.")
  private Path genesisFile = Path.of("");

  @Option(
      names = "--sequencer-url",
      split = ",",
      paramLabel = "URL",
      converter = Values.Http.class,
      description =
          "Comma-separated API URLs of nodes. The light client then starts in the current epoch"
              + " and trusts no former member. Required with --bridge once the chain has started."
              + " [default: none; it starts in epoch 1]")
  private List<URI> nodes = new ArrayList<>();

  @Mixin private BridgeArguments bridge = new BridgeArguments();

  @Override
  protected void run() throws IOException, InterruptedException {
    Rpc provider = l1.clients().get(0);
    EthereumKey payer = l1.requiredKey();
    Genesis genesis =
        Programs.expecting(() -> GenesisFile.read(genesisFile), SequencerException.class);
    if (!bridge.isWanted()) {
      deployLightClient(new Deployment(provider, payer), genesis);
      return;
    }
    BridgeArguments.Plan plan =
        bridge.check(provider, payer.address(), genesis, nodes, () -> chain(genesis), this::tell);
    if (bridge.isDryRun()) {
      return;
    }
    tell("Deploying 3 contracts. If this is interrupted, repeat it: it pays only what is missing.");
    Deployment deployment = new Deployment(provider, payer);
    EthereumAddress lightClient =
        plan.contracts().deploy(deployment, plan.balance(), plan.funding());
    say("light client " + lightClient);
    say("execution blocks " + deployment.executionBlocks(lightClient));
    say("bridge " + plan.contracts().bridge());
  }

  private void deployLightClient(Deployment deployment, Genesis genesis)
      throws IOException, InterruptedException {
    Membership first = firstEpoch(genesis);
    tell(
        "Deploying 2 contracts for genesis %s, from epoch %s on."
            .formatted(genesis.hash(), first.epoch()));
    EthereumAddress lightClient = deployment.lightClient(first, nodes);
    say("light client " + lightClient);
    say("execution blocks " + deployment.executionBlocks(lightClient));
  }

  private BridgeDeployment.Chain chain(Genesis genesis) {
    if (nodes.isEmpty()) {
      return new BridgeDeployment.Chain(nodes, List.of(Membership.of(genesis)), () -> 0);
    }
    try (HotShotClient hotshot = HotShotClient.of(genesis, nodes)) {
      EpochHistory history = hotshot.epochs();
      List<Membership> epochs =
          LongStream.rangeClosed(1, history.latest().epoch().value())
              .mapToObj(epoch -> history.membership(new Epoch(epoch)).orElseThrow())
              .toList();
      return new BridgeDeployment.Chain(nodes, epochs, () -> height(genesis));
    }
  }

  private long height(Genesis genesis) {
    try (HotShotClient hotshot = HotShotClient.of(genesis, nodes)) {
      return hotshot.height();
    }
  }

  private Membership firstEpoch(Genesis genesis) {
    if (nodes.isEmpty()) {
      return Membership.of(genesis);
    }
    try (HotShotClient hotshot = HotShotClient.of(genesis, nodes)) {
      return hotshot.epochs().latest();
    }
  }
}
