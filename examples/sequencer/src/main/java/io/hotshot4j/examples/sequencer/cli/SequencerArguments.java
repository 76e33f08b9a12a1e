package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.examples.common.cli.AccessArguments;
import io.hotshot4j.examples.common.cli.Converters;
import io.hotshot4j.examples.common.cli.Programs;
import io.hotshot4j.examples.common.cli.ServiceArguments;
import io.hotshot4j.examples.common.http.PageOrigins;
import io.hotshot4j.examples.common.http.TrustedProxies;
import io.hotshot4j.query.internal.db.Retention;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What can be said to {@code sequencer}. */
final class SequencerArguments {
  /** The environment variable that holds the password of an encrypted key. */
  static final String PASSWORD_VARIABLE = "ESPRESSO_SEQUENCER_KEY_PASSWORD";

  /** The environment variable that holds the password for {@code --query-db}. */
  static final String QUERY_DB_PASSWORD_VARIABLE = "ESPRESSO_SEQUENCER_QUERY_DB_PASSWORD";

  /** Options and their environment variables. */
  static final Map<String, String> VARIABLES =
      ServiceArguments.variables(
          "ESPRESSO_SEQUENCER_",
          Map.ofEntries(
              Map.entry("--chain-id", "ESPRESSO_SEQUENCER_CHAIN_ID"),
              Map.entry("--port", "ESPRESSO_SEQUENCER_API_PORT"),
              Map.entry("--host", "ESPRESSO_SEQUENCER_API_HOST"),
              Map.entry("--trusted-proxies", "ESPRESSO_SEQUENCER_TRUSTED_PROXIES"),
              Map.entry("--page-origins", "ESPRESSO_SEQUENCER_PAGE_ORIGINS"),
              Map.entry("--tls-certificate", "ESPRESSO_SEQUENCER_TLS_CERTIFICATE"),
              Map.entry("--tls-key", "ESPRESSO_SEQUENCER_TLS_KEY"),
              Map.entry("--submit-tokens", "ESPRESSO_SEQUENCER_SUBMIT_TOKENS"),
              Map.entry("--cdn-url", "ESPRESSO_SEQUENCER_CDN_URL"),
              Map.entry("--key", "ESPRESSO_SEQUENCER_KEY"),
              Map.entry("--key-password-file", "ESPRESSO_SEQUENCER_KEY_PASSWORD_FILE"),
              Map.entry("--storage", "ESPRESSO_SEQUENCER_STORAGE"),
              Map.entry("--genesis", "ESPRESSO_SEQUENCER_GENESIS"),
              Map.entry("--rejoin", "ESPRESSO_SEQUENCER_REJOIN"),
              Map.entry("--retrieval", "ESPRESSO_SEQUENCER_RETRIEVAL"),
              Map.entry("--spin-wait", "ESPRESSO_SEQUENCER_SPIN_WAIT"),
              Map.entry("--retain", "ESPRESSO_SEQUENCER_RETAIN"),
              Map.entry("--query-db", "ESPRESSO_SEQUENCER_QUERY_DB")));

  @Option(
      names = "--chain-id",
      paramLabel = "ID",
      converter = Converters.ChainId.class,
      description =
          "Chain to take part in, 0 or more. [default: that of the genesis or the storage directory,"
              + " else 0]")
  @Nullable Long chainId;

  @Option(
      names = "--port",
      required = true,
      paramLabel = "PORT",
      converter = Converters.Port.class,
      description = "Port of the HTTP API. Required.")
  int port;

  @Option(
      names = "--host",
      paramLabel = "ADDRESS",
      description =
          "Address the HTTP API listens on: 127.0.0.1 for this machine only, 0.0.0.0 for all"
              + " interfaces. [default: all interfaces, with a warning]")
  @Nullable String host;

  @Option(
      names = "--trusted-proxies",
      paramLabel = "ADDRESSES",
      converter = Converters.Proxies.class,
      description =
          "Reverse proxies that the HTTP API believes when Forwarded or X-Forwarded-For says whose"
              + " request it is, so that bounds by client hold behind them: addresses and ranges"
              + " such as 127.0.0.1,10.0.0.0/8. [default: none]")
  TrustedProxies trustedProxies = TrustedProxies.NONE;

  @Option(
      names = "--page-origins",
      paramLabel = "ORIGINS",
      converter = Converters.Origins.class,
      description =
          "Whose web pages may read the HTTP API in a visitor's browser, such as"
              + " https://explorer.example,http://localhost:3000; '*' for all. None of them may"
              + " submit transactions. [default: only the node's own]")
  PageOrigins pageOrigins = PageOrigins.OWN;

  @Mixin AccessArguments access = new AccessArguments();

  @Option(
      names = {"-c", "--cdn-url"},
      required = true,
      paramLabel = "URL",
      description = "The CDN server, tcp://host:port. Required.")
  String cdnUrl = "";

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description =
          "Private key made by keygen. [default: key.pem in the storage directory, made on the"
              + " first start]")
  @Nullable Path key;

  @Option(
      names = "--key-password-file",
      paramLabel = "FILE",
      description =
          "File with the password of an encrypted key; the variable "
              + PASSWORD_VARIABLE
              + " may hold it instead.")
  @Nullable Path keyPasswordFile;

  @Option(
      names = "--storage",
      paramLabel = "DIR",
      description =
          "Directory of the node's state, or 'memory' for none. [default: .state/sequencer-PORT]")
  @Nullable String storage;

  @Option(
      names = "--genesis",
      paramLabel = "FILE",
      description =
          "Genesis file: take part in no other network. The storage directory keeps a copy, and"
              + " another genesis is refused from then on.")
  @Nullable Path genesis;

  @Option(
      names = "--rejoin",
      arity = "0..1",
      fallbackValue = "true",
      paramLabel = "BOOLEAN",
      converter = Converters.YesNo.class,
      description =
          "Discard the record of what this member has signed and ask the other members how far they"
              + " are: for a state directory that was restored from a copy, or whose record is"
              + " missing or damaged. For one start of one member at a time: it needs the others'"
              + " records.")
  boolean rejoin;

  @Option(
      names = "--retrieval",
      defaultValue = "true",
      arity = "1",
      paramLabel = "BOOLEAN",
      converter = Converters.YesNo.class,
      description =
          "Whether to fetch the payloads of decided blocks that this node does not keep anyway,"
              + " where a committee keeps them: true or false. Without, queries about their"
              + " transactions find nothing here. [default: true]")
  boolean retrieval;

  @Option(
      names = "--spin-wait",
      defaultValue = "0s",
      paramLabel = "DURATION",
      converter = NodeConverters.Spin.class,
      description =
          "How long to stay awake for the next message, up to 10ms. Lowers latency where views take"
              + " less than that, and keeps up to one processor busy then. [default: 0s]")
  Duration spinWait = Duration.ZERO;

  @Option(
      names = "--retain",
      defaultValue = "all",
      paramLabel = "BLOCKS|TIME",
      converter = NodeConverters.Kept.class,
      description =
          "Which blocks to keep, with their transactions: all, the latest so many such as 1000000,"
              + " from 1000 on, or those of the last days or hours such as 30d. Older ones are not"
              + " found here any more. [default: all]")
  Retention retention = Retention.ALL;

  @Option(
      names = "--query-db",
      paramLabel = "URL",
      description =
          "PostgreSQL database for queries, jdbc:postgresql://HOST/DATABASE?user=NAME; the variable "
              + QUERY_DB_PASSWORD_VARIABLE
              + " may hold the password. Sequencers of one network may share it."
              + " [default: a database of its own in the storage"
              + " directory]")
  @Nullable String queryDb;

  /** Where the state is kept; absent if in memory. */
  Optional<Path> storageDirectory() {
    return Programs.storageDirectory(storage, "sequencer-" + port);
  }
}
