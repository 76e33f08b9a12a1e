package io.hotshot4j.examples.l2adaptor.cli;

import io.hotshot4j.adaptor.internal.Identity;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.examples.l2adaptor.chain.Activation;
import io.hotshot4j.examples.l2adaptor.chain.Approval;
import io.hotshot4j.examples.l2adaptor.chain.Stage;
import io.hotshot4j.examples.l2adaptor.chain.Terms;
import io.hotshot4j.examples.l2adaptor.setup.Activator;
import io.hotshot4j.examples.l2adaptor.setup.KnownContract;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.L1Arguments;
import io.hotshot4j.program.internal.cli.Subcommand;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Moves an existing rollup to rules 2, with the signature of its contract's deployer. */
@Command(
    name = "l2-adaptor upgrade",
    description = {
      "Moves a rollup from derivation version 1 to 2, which messages call rules 1 and 2."
          + " Needs the mnemonic that deployed its contract, and"
          + " costs no gas. Existing blocks keep their hashes.",
      UpgradeProgram.WARNING
    })
final class UpgradeProgram extends Subcommand {
  static final String WARNING =
      "WARNING: every adaptor of this rollup must first run this release with --rollup-address."
          + " Any other adaptor stays on version 1, and its rollup node stops or forks. The upgrade"
          + " cannot be undone.";

  /** Limits the search for the deployment's nonce, whatever a provider claims. */
  private static final BigInteger MAX_NONCES = BigInteger.valueOf(10_000_000);

  @Mixin private ContractArgument contract = new ContractArgument();
  @Mixin private L1Arguments l1 = new L1Arguments();
  @Mixin private NetworkArguments network = new NetworkArguments();
  @Mixin private TermsArguments chosen = new TermsArguments();

  @Option(
      names = "--yes",
      description =
          "Confirm that every adaptor runs this release with --rollup-address. Without it, "
              + "nothing is changed.")
  private boolean confirmed;

  private final Map<String, String> environment;

  UpgradeProgram(Map<String, String> environment) {
    this.environment = environment;
  }

  @Override
  protected void run() throws IOException, InterruptedException {
    Payer deployer = Payer.of(l1.requiredMnemonic());
    L1Client client = open(l1.providers());
    EthereumKey key = deployer.key(client);
    Terms terms = chosen.terms(key.address());
    Identity facts = KnownContract.read(client.patientProviders(), contract.address);
    long nonce = deploymentNonce(client, key.address());
    try (HotShotClient hotshot = network.connect(facts.genesis(), environment)) {
      Hash genesis = hotshot.genesis().hash();
      KnownContract.requireNetwork(facts, genesis);
      Activator activator =
          new Activator(
              hotshot,
              facts.namespace(),
              Optional.ofNullable(network.chainId),
              facts.start(),
              Optional.of(contract.address));
      Stage stage = activator.stage();
      if (stage.activation().isEmpty()) {
        requireConsent(activator, facts, terms);
        Approval approval = Approval.of(key, nonce, genesis, facts.namespace(), terms);
        stage = activator.activate(terms, Optional.of(approval));
      }
      Activation activation = stage.activation().orElseThrow();
      chosen.requireSame(activation, "There is nothing to upgrade.");
      say("The rollup has " + TermsArguments.describe(activation) + ".");
    }
  }

  private void requireConsent(Activator activator, Identity facts, Terms terms) {
    if (!activator.isWithinReach()) {
      throw new ProgramException(
          "the rollup begins at height " + facts.start() + "; try again when HotShot is there");
    }
    tell(WARNING);
    if (!confirmed) {
      throw new ProgramException(
          "nothing was changed; add --yes to upgrade with fee recipient %s and block time %ds"
              .formatted(terms.feeRecipient(), terms.blockSeconds()));
    }
  }

  private long deploymentNonce(Rpc provider, EthereumAddress account) throws IOException {
    BigInteger count =
        provider.call("eth_getTransactionCount", account.toString(), "latest").quantity();
    return LongStream.range(0, count.min(MAX_NONCES).longValue())
        .filter(nonce -> account.created(nonce).equals(contract.address))
        .findFirst()
        .orElseThrow(() ->
            new ProgramException(
                "account %s did not deploy %s: set --sequencer-mnemonic to the deployer's"
                    .formatted(account, contract.address)));
  }
}
