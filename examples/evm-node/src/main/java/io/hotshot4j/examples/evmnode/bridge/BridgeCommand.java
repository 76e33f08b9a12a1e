package io.hotshot4j.examples.evmnode.bridge;

import com.google.common.base.Suppliers;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.PaymentRunner;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.evmnode.settlement.NodeApi;
import io.hotshot4j.examples.evmnode.settlement.Nodes;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.L1Arguments;
import io.hotshot4j.program.internal.cli.PaymentArguments;
import io.hotshot4j.program.internal.cli.Progress;
import io.hotshot4j.program.internal.cli.Subcommand;
import io.hotshot4j.settlement.L1Contracts;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and checks that {@code deposit} and {@code withdraw} share. */
abstract class BridgeCommand extends Subcommand {
  /** Ends a failure that comes before the journal is read, which may have an earlier payment. */
  static final String NOT_SENT =
      "This run has sent nothing. If an earlier run has, repeat the command to resume that payment";

  @Option(
      names = "--bridge",
      required = true,
      paramLabel = "ADDRESS",
      converter = Converters.Account.class,
      description = "The 'bridge' address that 'evm-node deploy --bridge' printed. Required.")
  private EthereumAddress address = EthereumAddress.ZERO;

  @Option(
      names = "--sequencer-url",
      required = true,
      split = ",",
      paramLabel = "URL",
      converter = Converters.Http.class,
      description = "Comma-separated API URLs of nodes, used for failover. Required.")
  private List<URI> urls = new ArrayList<>();

  private final Supplier<Nodes> nodes = Suppliers.memoize(() -> new Nodes(urls));

  @Mixin private L1Arguments l1 = new L1Arguments();
  @Mixin private PaymentArguments payments = new PaymentArguments();

  @Option(
      names = "--payment-id",
      paramLabel = "TEXT",
      description =
          "With AMOUNT: all commands with this id and the same journal move the amount only once,"
              + " also after a success. Another id is another payment.")
  private @Nullable String id;

  @Option(
      names = "--account-key",
      paramLabel = "FILE",
      description =
          "File with the account's private key, as 64 hex digits. [default: the first account of"
              + " --sequencer-mnemonic]")
  private @Nullable Path keyFile;

  @Option(
      names = "--timeout",
      defaultValue = "1h",
      paramLabel = "DURATION",
      converter = Converters.Wait.class,
      description = "How long to wait for both chains. Giving up loses nothing. [default: 1h]")
  private Duration timeout = Duration.ZERO;

  final String secret() {
    return Optional.ofNullable(keyFile)
        .map(KeyFile::secret)
        .or(l1::mnemonic)
        .orElseThrow(
            () -> new ProgramException("--account-key or --sequencer-mnemonic is required"));
  }

  final L1Contracts connect(boolean pays) {
    return pays
        ? L1Contracts.connect(
            open(l1.providers()), secret(), this::tell, payments.options(this, timeout))
        : L1Contracts.connect(open(l1.providers()));
  }

  final Sender wallet(L1Client chain, Consumer<String> notices) {
    return Sender.wallet(chain, Payer.of(secret()), notices, payments.options(this, timeout));
  }

  /** Returns the payment's id, or an empty string. */
  final String paymentId() {
    return id == null ? "" : PaymentRunner.requireId(id);
  }

  /** Continues an earlier command, whose payment ends when this one succeeds. */
  final Hash adopt(Hash transaction) {
    payments.adopt(this, transaction);
    return transaction;
  }

  final L1Client provider() {
    return open(l1.providers());
  }

  final Progress progress() {
    return new Progress(this::tell, timeout, time());
  }

  final String bridge() {
    return address.toString();
  }

  final List<URI> nodeUrls() {
    return urls;
  }

  final Nodes nodes() {
    return nodes.get();
  }

  /** Checks that the address has a bridge for the nodes' genesis, and returns its exit address. */
  final EthereumAddress requireBridge(L1Contracts contracts) throws IOException {
    String noBridge = address + " is not a bridge; check --bridge";
    String exit;
    try {
      exit = contracts.exit(bridge()).orElseThrow(() -> new IOException(noBridge));
    } catch (Contract.Refused e) {
      if (e.hasNoCode()) {
        throw new IOException(
            "%s shows no contract at %s (%s); otherwise check --bridge and the provider's chain"
                .formatted(provider().server(), address, Contract.lagAdvice(provider())),
            e);
      }
      throw new IOException(noBridge + " (" + FailureText.text(e) + ")", e);
    }
    Hash ofBridge = new MessageQueue(provider(), address).genesis();
    Hash ofNodes = nodes().ask(NodeApi::genesis);
    if (!ofBridge.equals(ofNodes)) {
      throw new IOException(
          ("the bridge belongs to the chain with genesis %s, but the nodes run %s; check --bridge"
                  + " and --sequencer-url")
              .formatted(ofBridge, ofNodes));
    }
    return EthereumAddress.parse(exit);
  }

  /**
   * Returns how far the chain has followed the bridge, which is open on this L1.
   *
   * @throws IOException if it is not that far yet
   * @throws ProgramException if the chain follows another one
   */
  final L1Position requireOpen(L1Contracts contracts, boolean finalized) throws IOException {
    Optional<L1Position> reached = nodes().ask(NodeApi::tip).position();
    if (reached.isEmpty()) {
      throw new IOException(
          "the chain does not follow the bridge yet. It starts when the deployment is final on L1"
              + " and its members run with --l1-inbox "
              + address);
    }
    L1Position position = reached.get();
    if (!position.inbox().equals(address.bytes())) {
      throw new ProgramException(
          "the chain follows %s, and will never follow %s; check --bridge"
              .formatted(new EthereumAddress(position.inbox()), address));
    }
    if (contracts.isOpen(position, finalized)) {
      return position;
    }
    throw new IOException(
        finalized && contracts.isOpen(position, false)
            ? "the confirmation of its first message is not final on L1 yet"
            : "its first message is not confirmed yet. A node with --light-client, --l1-inbox"
                + " and --sequencer-mnemonic does that");
  }
}
