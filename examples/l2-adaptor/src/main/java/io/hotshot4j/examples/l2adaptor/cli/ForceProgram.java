package io.hotshot4j.examples.l2adaptor.cli;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.ClientException;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.l2adaptor.force.Delivery;
import io.hotshot4j.examples.l2adaptor.force.ForcedTransaction;
import io.hotshot4j.examples.l2adaptor.setup.Activator;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.L1Arguments;
import io.hotshot4j.program.internal.cli.PaymentArguments;
import io.hotshot4j.program.internal.cli.Progress;
import io.hotshot4j.program.internal.cli.Subcommand;
import io.hotshot4j.settlement.L1Contracts;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sends a rollup transaction through the inbox on L1, and waits for its outcome. */
@Command(
    name = "l2-adaptor force",
    description =
        "Sends a signed rollup transaction through the network's inbox on L1. HotShot then orders"
            + " it without a submit token or quota. Waits until it is delivered, which takes about"
            + " 15 minutes on Ethereum, and with --l2-provider until it is executed.")
final class ForceProgram extends Subcommand {
  @Parameters(
      paramLabel = "TRANSACTION",
      description = "The signed transaction in hexadecimal, as for eth_sendRawTransaction.")
  private String hex = "";

  @Option(
      names = "--l1-inbox",
      required = true,
      paramLabel = "ADDRESS",
      converter = Converters.Account.class,
      description = "Address of the network's inbox; see /v0/status/l1 on any node. Required.")
  private EthereumAddress address = EthereumAddress.ZERO;

  @Mixin private L1Arguments l1 = new L1Arguments();
  @Mixin private PaymentArguments payments = new PaymentArguments();

  @Option(
      names = "--sequencer-url",
      required = true,
      split = ",",
      paramLabel = "URL",
      converter = Converters.Http.class,
      description = "Comma-separated API URLs of HotShot nodes, which are only read. Required.")
  private List<URI> sequencers = new ArrayList<>();

  @Option(
      names = "--l2-provider",
      paramLabel = "URL",
      converter = Converters.Http.class,
      description =
          "JSON-RPC URL of an adaptor or node of the rollup. With it, the transaction is checked"
              + " against its sender's account before any gas is spent.")
  private @Nullable URI rollup;

  @Option(
      names = "--namespace",
      paramLabel = "NUMBER",
      converter = Converters.Namespace.class,
      description = "The rollup's namespace. [default: the transaction's chain id]")
  private @Nullable Long namespace;

  @Option(
      names = "--wait",
      defaultValue = "1h",
      paramLabel = "DURATION",
      converter = Converters.Wait.class,
      description = "How long to wait for delivery; 0s returns after sending. [default: 1h]")
  private Duration wait = Duration.ZERO;

  @Option(
      names = "--allow-rules-1",
      description =
          "Send it even if the rollup has not been deployed, which then starts on rules 1.")
  private boolean allowsRulesOne;

  @Override
  protected void run() throws IOException, InterruptedException {
    ForcedTransaction forced = ForcedTransaction.parse(hex);
    L1Contracts contracts =
        L1Contracts.connect(
            open(l1.providers()), l1.requiredMnemonic(), this::tell, payments.options(this));
    long target = namespace == null ? forced.chainId() : namespace;
    String inbox = address.toString();
    Hash genesis = networkOf(new MessageQueue(open(l1.providers()), address));
    Optional<JsonRpc> l2 =
        Optional.ofNullable(rollup).map(it -> new JsonRpc(it, L1Arguments.TIMEOUT));
    if (l2.isPresent()) {
      forced.check(l2.get()).ifPresent(this::tell);
    }
    try (HotShotClient hotshot = connect(genesis);
        Delivery delivery = new Delivery(hotshot, this::tell, time())) {
      delivery.requireInbox(address);
      if (!allowsRulesOne
          && new Activator(hotshot, target, Optional.of(forced.chainId()), 0, Optional.empty())
              .isNew()) {
        throw new ProgramException(
            ("namespace %s has no rollup yet, and this transaction would start one on rules 1, so"
                    + " this run has sent nothing. Run 'l2-adaptor deploy' first, correct --namespace, or pass --allow-rules-1")
                .formatted(Long.toUnsignedString(target)));
      }
      tell("Sending transaction %s to the inbox...".formatted(forced.hash()));
      Hash hash = contracts.send(inbox, target, forced.envelope());
      String next = "L1 has mined " + hash + ", so do not send it again";
      L1Position after =
          new Progress(this::tell, L1Arguments.TIMEOUT, time())
              .await(
                  "the message's index", next, () -> contracts.positionAfter(inbox, hash, false));
      long block = after.block().number();
      say("sent as message %d in L1 block %d".formatted(after.next() - 1, block));
      if (wait.isZero()) {
        return;
      }
      say("delivered in HotShot block " + delivery.await(target, forced.envelope(), block, wait));
      completePayments(); // If the rollup skips it, only a new message can help.
    }
    if (l2.isPresent()) {
      tell("Waiting for the rollup to execute it...");
      String state = "Transaction " + forced.hash() + " was delivered";
      Progress quiet = new Progress(_ -> {}, Duration.ofMinutes(1), time());
      long block = quiet.await("its receipt", state, () -> forced.executedIn(l2.get()));
      say("executed in L2 block " + block);
    }
  }

  private Hash networkOf(MessageQueue inbox) throws IOException {
    try {
      if (inbox.exit().isPresent()) {
        throw new ProgramException(
            "--l1-inbox " + address + " is the bridge of an EVM chain, which has no rollups");
      }
      return inbox.genesis();
    } catch (Contract.Refused e) {
      throw new ProgramException(
          "--l1-inbox %s does not answer as an inbox (%s); /v0/status/l1 on a node shows the inbox"
              .formatted(address, e.getMessage()),
          e);
    }
  }

  private HotShotClient connect(Hash genesis) {
    try {
      return HotShotClient.connect(genesis, sequencers);
    } catch (ClientException e) {
      throw new ProgramException(
          "cannot reach the network of this inbox; check --l1-inbox and --sequencer-url: "
              + e.getMessage(),
          e);
    }
  }
}
