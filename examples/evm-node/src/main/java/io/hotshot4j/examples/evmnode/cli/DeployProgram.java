package io.hotshot4j.examples.evmnode.cli;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.ethereum.internal.l1.PaymentRunner;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.contracts.Contracts;
import io.hotshot4j.examples.evmnode.bridge.BridgeArguments;
import io.hotshot4j.examples.sequencer.node.SequencerException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.L1Arguments;
import io.hotshot4j.program.internal.cli.PaymentArguments;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.program.internal.cli.Subcommand;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.settlement.L1Contracts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
  @Mixin private PaymentArguments payments = new PaymentArguments();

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
      converter = Converters.Http.class,
      description =
          "Comma-separated API URLs of nodes. The light client then starts in the current epoch"
              + " and trusts no former member. Required with --bridge once the chain has started."
              + " [default: none; it starts in epoch 1]")
  private List<URI> nodes = new ArrayList<>();

  @Mixin private BridgeArguments bridge = new BridgeArguments();

  @Override
  protected void run() throws IOException, InterruptedException {
    L1Contracts contracts =
        bridge.isDryRun() && l1.mnemonic().isEmpty()
            ? L1Contracts.connect(open(l1.providers()))
            : L1Contracts.connect(
                open(l1.providers()), l1.requiredMnemonic(), this::tell, payments.options(this));
    Genesis genesis =
        Programs.expecting(() -> GenesisFile.read(genesisFile), SequencerException.class);
    if (!bridge.isWanted()) {
      Membership first = firstEpoch(genesis);
      tell(
          "Deploying 2 contracts for genesis %s, from epoch %s on."
              .formatted(genesis.hash(), first.epoch()));
      complete(contracts, EthereumAddress.parse(contracts.deployLightClient(first, nodes)));
      return;
    }
    BridgeArguments.Plan plan = bridge.check(open(l1.providers()), genesis, nodes, this::tell);
    // An operator who checks a funded bridge has nothing to pay.
    if (!bridge.isDryRun() || (l1.mnemonic().isPresent() && plan.missing().signum() > 0)) {
      plan.requireFunds(open(l1.providers()), contracts.payer());
    }
    if (bridge.isDryRun()) {
      return;
    }
    tell("Deploying 3 contracts. If this is interrupted, repeat it: it pays only what is missing.");
    contracts.deployBridge(plan.bridge(), plan.first(), plan.funding());
    complete(contracts, new EthereumAddress(plan.bridge().lightClient()));
    say("bridge " + new EthereumAddress(plan.bridge().address()));
  }

  private void complete(L1Contracts contracts, EthereumAddress lightClient)
      throws IOException, InterruptedException {
    say("light client " + lightClient);
    Bytes code =
        PaymentRunner.creation(Contracts.executionBlocks(), new AbiWriter().address(lightClient));
    say("execution blocks " + contracts.deploy(code));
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
