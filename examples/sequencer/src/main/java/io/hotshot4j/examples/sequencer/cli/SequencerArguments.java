package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.sequencer.live.MemberNames;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.DefaultDirectories;
import io.hotshot4j.program.internal.cli.ServiceArguments;
import io.hotshot4j.program.internal.cli.Storage;
import io.hotshot4j.program.internal.http.ApiSettings;
import io.hotshot4j.program.internal.options.ApiArguments;
import io.hotshot4j.program.internal.options.EpochArguments;
import io.hotshot4j.program.internal.options.NodeConverters;
import io.hotshot4j.program.internal.options.RemovedStartOptions;
import io.hotshot4j.program.internal.options.Retain;
import io.hotshot4j.program.internal.options.WarmUpArgument;
import io.hotshot4j.query.Retention;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code sequencer}. */
final class SequencerArguments {
  /** The environment variable that holds the password of an encrypted key. */
  static final String PASSWORD_VARIABLE = "ESPRESSO_SEQUENCER_KEY_PASSWORD";

  /** The environment variable that holds the password for {@code --query-db}. */
  static final String QUERY_DB_PASSWORD_VARIABLE = "ESPRESSO_SEQUENCER_QUERY_DB_PASSWORD";

  /** The help text of {@code --storage}, without the closing bracket so that it can be extended. */
  static final String STORAGE_HELP =
      "Directory for the node's state, or 'memory' to store nothing on disk. [default:"
          + " sequencer-PORT in ~/.local/state/hotshot4j";

  /** Maps each command-line option to the environment variable that can also set it. */
  static final Map<String, String> VARIABLES =
      ServiceArguments.variables(
          "ESPRESSO_SEQUENCER_",
          new SequencerArguments(),
          Map.of(
              "--port",
              "ESPRESSO_SEQUENCER_API_PORT",
              "--host",
              "ESPRESSO_SEQUENCER_API_HOST",
              "--l1-provider",
              "ESPRESSO_SEQUENCER_L1_PROVIDER",
              "--light-client",
              "ESPRESSO_SEQUENCER_LIGHT_CLIENT"));

  @Option(
      names = "--chain-id",
      paramLabel = "ID",
      converter = Converters.ChainId.class,
      description =
          "ID of the chain to join, 0 or more. [default: the ID in the genesis file or the storage"
              + " directory, otherwise 0]")
  @Nullable Long chainId;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      converter = Converters.Port.class,
      description =
          "Port of the HTTP API. [default: a free port, the same after a restart if possible; the"
              + " node prints its URL]")
  int port;

  @Option(
      names = "--host",
      paramLabel = "ADDRESS",
      description =
          "Address that the HTTP API listens on; 0.0.0.0 for all interfaces. [default: 127.0.0.1]")
  String host = ApiSettings.LOOPBACK;

  @Mixin ApiArguments api = new ApiArguments();

  @Mixin NetworkArguments network = new NetworkArguments();

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description =
          "Private key file created by keygen. [default: key.pem in the storage directory,"
              + " generated at the first start]")
  @Nullable Path key;

  @Option(
      names = "--key-password-file",
      paramLabel = "FILE",
      description =
          "File with the password of an encrypted key. Alternatively, set "
              + PASSWORD_VARIABLE
              + " to the password.")
  @Nullable Path keyPasswordFile;

  @Option(
      names = "--storage",
      paramLabel = "DIR",
      description =
          STORAGE_HELP
              + "; without --port, the first cdn-HOST-PORT/sequencer-N there"
              + " that is not in use]")
  @Nullable Storage storage;

  @Option(
      names = "--genesis",
      paramLabel = "FILE",
      description =
          "Genesis file of the only network that this node may join. The node keeps a copy in its"
              + " storage directory and rejects any other genesis from then on. A new node needs it unless"
              + " it has a CDN server.")
  @Nullable Path genesis;

  @Mixin RemovedStartOptions removed = new RemovedStartOptions();

  @Option(
      names = "--retrieval",
      defaultValue = "true",
      arity = "1",
      paramLabel = "BOOLEAN",
      converter = Converters.YesNo.class,
      description =
          "In a network with a DA committee, whether to fetch the payloads of decided blocks that"
              + " this node does not already store: true or false. If false, queries on this node"
              + " do not find the transactions of those blocks. [default: true]")
  boolean retrieval;

  @Option(
      names = "--spin-wait",
      defaultValue = "0s",
      paramLabel = "DURATION",
      converter = NodeConverters.Spin.class,
      description =
          "How long to busy-wait for the next message, up to 10ms. Lowers latency when views are"
              + " shorter than this, at the cost of up to one CPU core. [default: 0s]")
  Duration spinWait = Duration.ZERO;

  @Option(
      names = "--vote-broadcast-limit",
      defaultValue = "16",
      paramLabel = "MEMBERS",
      converter = NodeConverters.BroadcastLimit.class,
      description =
          "Largest committee in which this member sends its votes to every member instead of the"
              + " next leader, 16 or more. Broadcasting saves one message delay per decision, and"
              + " costs CPU time on every node. [default: 16]")
  int voteBroadcastLimit;

  @Option(
      names = "--retain",
      defaultValue = "all",
      paramLabel = "BLOCKS|TIME",
      converter = ToRetention.class,
      description = Retain.HELP + " [default: all]")
  Retention retention = Retention.ALL;

  @Option(
      names = "--query-db",
      paramLabel = "URL",
      description =
          "PostgreSQL query database, as jdbc:postgresql://HOST/DATABASE?user=NAME. Set the"
              + " password in "
              + QUERY_DB_PASSWORD_VARIABLE
              + ". Sequencers of the same network can share a database. [default: an embedded"
              + " database in the storage directory]")
  @Nullable String queryDb;

  @Option(
      names = "--member-names",
      paramLabel = "KEY=NAME,...",
      converter = ToMemberNames.class,
      description =
          "Names that the status page shows for the members with these public keys. [default: each"
              + " member's index]")
  MemberNames memberNames = MemberNames.NONE;

  @Mixin EpochArguments epochs = new EpochArguments();
  @Mixin WarmUpArgument warmUp = new WarmUpArgument();

  @Option(
      names = "--l1-inbox",
      paramLabel = "ADDRESS",
      description =
          "Address of the inbox contract on L1, whose messages this member reads through"
              + " --l1-provider and signs. Once a quorum does, the chain follows that inbox"
              + " permanently, and nodes of earlier releases stop. [default: none]")
  @Nullable String l1Inbox;

  @Option(
      names = "--stake-table",
      paramLabel = "ADDRESS",
      converter = Converters.Account.class,
      description =
          "Address of the stake table on L1. As a member, this node approves the changes that lead"
              + " to the table's seats. A node that has registered a seat needs it to become a"
              + " member. Requires --l1-inbox. [default: none]")
  @Nullable EthereumAddress stakeTable;

  /** Returns the node's data directory, or empty if the state is kept only in memory. */
  Optional<Path> storageDirectory() {
    return DefaultDirectories.orDefault(storage, "sequencer-" + port);
  }
}
