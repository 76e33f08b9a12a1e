package io.hotshot4j.examples.l2adaptor.cli;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.DefaultDirectories;
import io.hotshot4j.program.internal.cli.GasArguments;
import io.hotshot4j.program.internal.cli.ServiceArguments;
import io.hotshot4j.program.internal.cli.Storage;
import io.hotshot4j.program.internal.cli.SubmitToken;
import io.hotshot4j.program.internal.http.ApiSettings;
import io.hotshot4j.program.internal.http.TrustedProxies;
import io.hotshot4j.program.internal.options.NodeConverters;
import io.hotshot4j.program.internal.seats.ReachArgument;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code l2-adaptor}. */
final class AdaptorArguments {
  /** The environment variable that holds the token for submitting. */
  static final String TOKEN_VARIABLE = "ESPRESSO_ZKEVM_SUBMIT_TOKEN";

  static final String TOKEN_HELP =
      "File with the bearer token for submitting transactions. Alternatively, set "
          + TOKEN_VARIABLE
          + ". [default: none]";

  static final String CHECKPOINT_HELP =
      "The last block of a recent epoch, from a source that you trust. A chain without it is "
          + "refused, even if former members have signed it. [default: none]";

  /** Options and their environment variables. */
  static final Map<String, String> VARIABLES =
      ServiceArguments.variables(
          "ESPRESSO_ZKEVM_",
          new AdaptorArguments(),
          Map.of(
              "--sequencer-url",
              "ESPRESSO_SEQUENCER_URL",
              "--fee-recipient",
              "ESPRESSO_ZKEVM_FEE_RECIPIENT",
              "--block-time",
              "ESPRESSO_ZKEVM_BLOCK_TIME",
              "--l1-provider",
              "ESPRESSO_ZKEVM_L1_PROVIDER",
              "--sequencer-mnemonic",
              "ESPRESSO_ZKEVM_SEQUENCER_MNEMONIC",
              "--port",
              "ESPRESSO_ZKEVM_ADAPTOR_PORT",
              "--host",
              "ESPRESSO_ZKEVM_ADAPTOR_HOST"));

  @Option(
      names = "--sequencer-url",
      required = true,
      split = ",",
      paramLabel = "URL",
      converter = Converters.Http.class,
      description =
          "Comma-separated API URLs of HotShot nodes, used for failover. To write batches to "
              + "L1, list members that hold more than two thirds of the current stake. Required.")
  List<URI> sequencers = new ArrayList<>();

  @Option(names = "--submit-token-file", paramLabel = "FILE", description = TOKEN_HELP)
  @Nullable Path tokenFile;

  @Mixin SubmitToken submitToken = new SubmitToken();

  @Option(
      names = "--genesis",
      paramLabel = "HASH",
      converter = Converters.HashValue.class,
      description =
          "Genesis hash of the HotShot network. Data from nodes is verified against it. "
              + "[default: the hash that the first node reports on the first start]")
  @Nullable Hash genesis;

  @Option(
      names = "--checkpoint",
      paramLabel = "HEIGHT:HASH",
      converter = NodeConverters.ToCheckpoint.class,
      description = CHECKPOINT_HELP)
  @Nullable Checkpoint checkpoint;

  @Option(
      names = "--l2-provider",
      required = true,
      paramLabel = "URL",
      converter = Converters.Http.class,
      description =
          "JSON-RPC URL of the rollup node: anvil, started with --no-mining and --timestamp "
              + "1600000000. Only this adaptor may send it transactions. Required.")
  URI rollup = URI.create("");

  @Option(
      names = "--namespace",
      paramLabel = "NUMBER",
      converter = Converters.Namespace.class,
      description = "The rollup's namespace in HotShot. [default: its chain id]")
  @Nullable Long namespace;

  @Option(
      names = "--first-height",
      paramLabel = "HEIGHT",
      converter = Converters.Height.class,
      description =
          "Height of the first HotShot block that the rollup uses. [default: the contract's, or "
              + "1 without access to L1]")
  @Nullable Long firstHeight;

  @Option(
      names = "--rollup-address",
      paramLabel = "ADDRESS",
      converter = Converters.Account.class,
      description =
          "Address of the L1 rollup contract, from 'l2-adaptor deploy'. Every adaptor of a "
              + "rollup should have it. Batches are written only with --sequencer-mnemonic.")
  @Nullable EthereumAddress contract;

  @Option(
      names = "--batch-interval",
      defaultValue = "1m",
      paramLabel = "DURATION",
      converter = Converters.Timeout.class,
      description =
          "How often to check for a new batch once the contract is up to date. [default: 1m]")
  Duration interval = Duration.ZERO;

  @Option(
      names = "--max-state-age",
      paramLabel = "DURATION",
      converter = Converters.Wait.class,
      description =
          "Update the light client when its newest state is this old, even without a batch, so "
              + "that an idle rollup does not open the escape hatch. 0s means never. [default: 5 batch intervals]")
  @Nullable Duration maxStateAge;

  @Option(
      names = "--l1-inbox",
      paramLabel = "ADDRESS",
      converter = Converters.Account.class,
      description =
          "Address of the network's inbox on L1. The batch writer proves to it which messages "
              + "have been delivered, so that it does not become overdue. [default: none]")
  @Nullable EthereumAddress inbox;

  @Option(
      names = "--stake-table",
      paramLabel = "ADDRESS",
      converter = Converters.Account.class,
      description =
          "Address of the network's stake table on L1, whose seats' URLs are used in addition to "
              + "--sequencer-url. They never get the submission token. [default: none]")
  @Nullable EthereumAddress stakeTable;

  @Mixin ReachArgument reach = new ReachArgument();

  @Mixin GasArguments gas = new GasArguments();

  @Option(
      names = {"-p", "--port"},
      defaultValue = "8545",
      paramLabel = "PORT",
      converter = Converters.Port.class,
      description = "Port that wallets connect to. [default: 8545]")
  int port;

  @Option(
      names = "--host",
      paramLabel = "ADDRESS",
      description = "Address to listen on; 0.0.0.0 for all interfaces. [default: 127.0.0.1]")
  String host = ApiSettings.LOOPBACK;

  @Option(
      names = "--trusted-proxies",
      paramLabel = "ADDRESSES",
      converter = Converters.Proxies.class,
      description =
          "Reverse proxies trusted to report the client's address. With one, an adaptor on loopback"
              + " answers for any host name. [default: none]")
  TrustedProxies trustedProxies = TrustedProxies.NONE;

  @Option(
      names = "--storage",
      paramLabel = "DIR",
      description =
          "Directory for pending transactions, or 'memory' to store nothing. [default: "
              + "l2-adaptor-PORT in ~/.local/state/hotshot4j]")
  @Nullable Storage storage;

  /** Returns the token for submitting, from its file or its environment variable. */
  Optional<String> token(Map<String, String> environment) {
    return submitToken.read(tokenFile, TOKEN_VARIABLE, environment, sequencers);
  }

  /** Where what waits is kept; absent if in memory. */
  Optional<Path> storageDirectory() {
    return DefaultDirectories.orDefault(storage, "l2-adaptor-" + port);
  }
}
