package io.hotshot4j.examples.l2adaptor.cli;

import io.hotshot4j.adaptor.RollupContract;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.ClientException;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.l2adaptor.chain.Activation;
import io.hotshot4j.examples.l2adaptor.chain.Stage;
import io.hotshot4j.examples.l2adaptor.chain.Terms;
import io.hotshot4j.examples.l2adaptor.setup.Activator;
import io.hotshot4j.examples.l2adaptor.writer.Deployment;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.L1Arguments;
import io.hotshot4j.program.internal.cli.PaymentArguments;
import io.hotshot4j.program.internal.cli.Subcommand;
import io.hotshot4j.settlement.L1Contracts;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Deploys a rollup's contracts on L1, prints their addresses and activates rules 2. */
@Command(
    name = "l2-adaptor deploy",
    description =
        "Deploys the rollup contract on L1 and, for phase 2, its light client. Prints their"
            + " addresses. If the rollup is new, also activates derivation version 2"
            + " in its namespace.")
final class DeployProgram extends Subcommand {
  private static final String OTHER_TERMS =
      "Omit --fee-recipient and --block-time to adopt them, or deploy a new rollup with another"
          + " --namespace or a --first-height above that height.";

  @Mixin private L1Arguments l1 = new L1Arguments();
  @Mixin private PaymentArguments payments = new PaymentArguments();
  @Mixin private NetworkArguments network = new NetworkArguments();

  @Option(
      names = "--namespace",
      required = true,
      paramLabel = "NUMBER",
      converter = Converters.Namespace.class,
      description = "The rollup's namespace in HotShot, usually its chain id. Required.")
  private long namespace;

  @Option(
      names = "--first-height",
      defaultValue = "1",
      paramLabel = "HEIGHT",
      converter = Converters.Height.class,
      description = "Height of the first HotShot block that the rollup uses. [default: 1]")
  private long firstHeight;

  @Option(
      names = "--phase",
      defaultValue = "2",
      paramLabel = "1|2",
      description =
          "1: this account is trusted to post the transactions; 2: anyone can post finalized "
              + "states signed by the members. [default: 2]")
  private int phase;

  @Mixin private TermsArguments chosen = new TermsArguments();

  private final Map<String, String> environment;

  DeployProgram(Map<String, String> environment) {
    this.environment = environment;
  }

  @Override
  protected void run() throws IOException, InterruptedException {
    L1Contracts contracts =
        L1Contracts.connect(
            open(l1.providers()), l1.requiredMnemonic(), this::tell, payments.options(this));
    EthereumAddress payer = EthereumAddress.parse(contracts.payer());
    Terms terms = chosen.terms(payer);
    if (phase != 1 && phase != 2) {
      throw new ProgramException("--phase is " + phase + "; must be 1 or 2");
    }
    try (HotShotClient hotshot = network.connect(Optional.empty(), environment)) {
      Activator activator =
          new Activator(
              hotshot,
              namespace,
              Optional.ofNullable(network.chainId),
              firstHeight,
              Optional.empty());
      // Check before paying for the contracts, and activate after: an activation is permanent.
      Stage stage = activator.stage();
      stage.activation().ifPresent(existing -> chosen.requireSame(existing, OTHER_TERMS));
      boolean activates = stage.equals(Stage.NEW) && activator.isWithinReach();
      if (phase == 2) {
        Deployment.requireGasForRollup(open(l1.providers()), payer);
      }
      if (activates) {
        activator.checkAccess();
      }
      String upgrade = "'l2-adaptor upgrade --rollup-address " + deploy(contracts, hotshot) + "'";
      try {
        report(activates ? activator.activate(terms, Optional.empty()) : stage, terms, upgrade);
      } catch (IOException | ClientException e) {
        throw new IOException(
            "the contract is deployed, but rules 2 are not active: %s. To finish, run %s"
                .formatted(e.getMessage(), upgrade),
            e);
      }
    }
  }

  private String deploy(L1Contracts contracts, HotShotClient hotshot)
      throws IOException, InterruptedException {
    Hash genesis = hotshot.genesis().hash();
    String rollup;
    if (phase == 1) {
      rollup = RollupContract.deployOperated(contracts, genesis, namespace, firstHeight);
    } else {
      String lightClient =
          contracts.deployLightClient(hotshot.epochs().latest(), network.sequencers);
      say("light client " + lightClient);
      rollup = RollupContract.deploy(contracts, genesis, namespace, firstHeight, lightClient);
    }
    say("rollup " + rollup);
    return rollup;
  }

  private void report(Stage stage, Terms wanted, String upgrade) {
    if (stage.activation().isPresent()) {
      Activation activation = stage.activation().get();
      chosen.requireSame(activation, OTHER_TERMS);
      tell("The rollup has " + TermsArguments.describe(activation) + ".");
      if (!activation.terms().equals(wanted)) {
        tell(
            "These terms are from an earlier activation in this namespace. If they are not yours,"
                + " deploy again with another --namespace or a --first-height above that height.");
      }
    } else if (stage.used()) {
      tell(
          "The namespace already has transactions, so the rollup keeps rules 1. To move it to"
              + " rules 2, run "
              + upgrade
              + ".");
    } else {
      tell(
          "HotShot is still far from height %d, so rules 2 are not active. Once it is there, run %s."
              .formatted(firstHeight, upgrade));
    }
  }
}
