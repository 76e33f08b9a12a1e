package io.hotshot4j.examples.l2adaptor.cli;

import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.l2adaptor.writer.OperatorRole;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.L1Arguments;
import io.hotshot4j.program.internal.cli.PaymentArguments;
import io.hotshot4j.program.internal.cli.Subcommand;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows or replaces the operator of a phase 1 contract. */
@Command(
    name = "l2-adaptor operator",
    description =
        "Prints the operator of a phase 1 contract, or replaces it in two steps: the operator "
            + "proposes an account, and that account accepts.")
final class OperatorProgram extends Subcommand {
  @Mixin private ContractArgument contract = new ContractArgument();
  @Mixin private L1Arguments l1 = new L1Arguments();
  @Mixin private PaymentArguments payments = new PaymentArguments();

  @Option(
      names = "--propose",
      paramLabel = "ADDRESS",
      converter = Converters.Account.class,
      description =
          "Propose the next operator, with the current operator's mnemonic. The zero address "
              + "cancels a proposal.")
  private @Nullable EthereumAddress proposed;

  @Option(
      names = "--accept",
      description = "Become the operator, with the proposed account's mnemonic.")
  private boolean accept;

  @Override
  protected void run() throws IOException, InterruptedException {
    if (proposed != null && accept) {
      throw new ProgramException("--propose and --accept need different accounts; use one of them");
    }
    L1Client client = open(l1.providers());
    OperatorRole role = OperatorRole.of(client, contract.address);
    if (proposed != null || accept) {
      Sender.wallet(client, Payer.of(l1.requiredMnemonic()), this::tell, payments.options(this))
          .pay(payment -> {
            Json receipt =
                proposed == null ? role.accept(payment) : role.propose(payment, proposed);
            show(role); // Within the job, so that a failure names the hash.
            return receipt;
          });
    } else {
      show(role);
    }
  }

  private void show(OperatorRole role) throws IOException {
    say("operator " + role.operator());
    role.proposed().ifPresent(next -> say("proposed " + next));
  }
}
