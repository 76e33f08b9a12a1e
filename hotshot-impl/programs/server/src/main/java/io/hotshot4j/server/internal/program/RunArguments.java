package io.hotshot4j.server.internal.program;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.GasArguments;
import io.hotshot4j.program.internal.commands.MemberKey;
import io.hotshot4j.program.internal.http.ApiSettings;
import io.hotshot4j.program.internal.options.ApiArguments;
import io.hotshot4j.program.internal.options.EpochArguments;
import io.hotshot4j.program.internal.options.MeshArguments;
import io.hotshot4j.program.internal.options.NodeConverters;
import io.hotshot4j.program.internal.options.RemovedStartOptions;
import io.hotshot4j.program.internal.options.Retain;
import io.hotshot4j.program.internal.options.TimingArguments;
import io.hotshot4j.program.internal.options.WarmUpArgument;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options of {@code run}. */
final class RunArguments {
  static final class WorkerThreads implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String value) {
      return (int) Converters.number(value, 1, 64);
    }
  }

  static final class ReceiptBytes implements ITypeConverter<Long> {
    @Override
    public Long convert(String value) {
      if (value.strip().equalsIgnoreCase("all")) {
        return Long.MAX_VALUE;
      }
      try {
        return new Converters.Size().convert(value);
      } catch (TypeConversionException e) {
        throw new TypeConversionException(e.getMessage() + ", or 'all'");
      }
    }
  }

  @Option(
      names = "--home",
      required = true,
      paramLabel = "DIR",
      description = "Directory of the node's key, chain and state. Required.")
  Path home = Path.of("");

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description = "Private key file. [default: key.pem in the home]")
  @Nullable Path key;

  @Option(names = "--key-password-file", paramLabel = "FILE", description = MemberKey.PASSWORD_HELP)
  @Nullable Path passwordFile;

  @Option(
      names = "--genesis",
      paramLabel = "FILE",
      description =
          "Genesis file. A new node needs it, keeps a copy, and rejects any other from then on.")
  @Nullable Path genesis;

  @Option(
      names = "--retain",
      paramLabel = "BLOCKS|TIME",
      converter = Retain.Converter.class,
      description = Retain.HELP + " [default: the last hour, from 64 MiB to 1 GiB]")
  @Nullable Retain retain;

  @Option(
      names = "--retain-receipts",
      paramLabel = "SIZE",
      converter = ReceiptBytes.class,
      description =
          "Receipts to retain, from which the API serves events and past calls: 'all', or a size"
              + " such as 10G. Older ones are pruned from this node. [default: 256M]")
  @Nullable Long receiptBytes;

  @Option(
      names = "--port",
      required = true,
      paramLabel = "PORT",
      converter = Converters.Port.class,
      description = "Port of the users' HTTP API. Required.")
  int port;

  @Option(
      names = "--host",
      paramLabel = "ADDRESS",
      description =
          "Address that the API listens on; 0.0.0.0 for all interfaces. [default: 127.0.0.1]")
  String host = ApiSettings.LOOPBACK;

  @Option(
      names = "--page",
      paramLabel = "DIR",
      description = "Directory of a web page to serve. [default: the program's own, if it exists]")
  @Nullable Path page;

  @Option(
      names = "--simulations",
      arity = "1",
      paramLabel = "true|false",
      description =
          "Let clients try unsigned calls from any account. Turn it off if a call that only"
              + " an administrator may make can take unbounded time or memory. That also stops the node"
              + " from trying signed calls to read their state ahead. [default: true]")
  boolean simulates = true;

  @Option(
      names = "--worker-threads",
      paramLabel = "COUNT",
      converter = WorkerThreads.class,
      description =
          "Threads that verify and hash a block, from 1 to 64. From 8 on, the node also reads"
              + " state ahead. [default: one per processor, up to 32]")
  int workerThreads;

  @Option(
      names = "--operator-port",
      paramLabel = "PORT",
      converter = Converters.Port.class,
      description =
          "Port on 127.0.0.1 for the commands that take --url or --node, and a rollup's /v0/status/l1. [default: closed]")
  int operatorPort;

  @Option(
      names = "--bridge",
      required = true,
      paramLabel = "ADDRESS",
      converter = Converters.Account.class,
      description = "Address of the bridge, as '${bundle:program} deploy' prints it. Required.")
  @Nullable EthereumAddress bridge;

  @Mixin ProviderArguments l1 = new ProviderArguments();

  @Option(
      names = "--l1-public-url",
      paramLabel = "URL",
      converter = Converters.Provider.class,
      description =
          "JSON-RPC URL of L1 that pages offer to a wallet which lacks the chain. Anyone can read it,"
              + " so it must hold no key. [default: none]")
  @Nullable URI publicL1;

  @Option(
      names = "--stake-table",
      paramLabel = "ADDRESS",
      converter = Converters.Account.class,
      description = "Take the members from this stake table on L1. [default: none]")
  @Nullable EthereumAddress stakeTable;

  @Option(
      names = "--l1-post-interval",
      paramLabel = "DURATION",
      converter = Converters.Timeout.class,
      description =
          "Fixed time between the states that a payer posts. [default: as they are needed]")
  @Nullable Duration postInterval;

  @Option(
      names = "--l1-poll-interval",
      paramLabel = "DURATION",
      converter = Converters.Timeout.class,
      description =
          "Fixed time between reads of L1, from 100ms to 1m. [default: follows L1's pace]")
  @Nullable Duration pollInterval;

  @Option(
      names = "--l1-trusted-epoch",
      paramLabel = "EPOCH",
      converter = NodeConverters.ToEpoch.class,
      description =
          "Accept a bridge that trusts the members from this epoch on. Needed only if the members"
              + " have changed before the chain first followed the bridge. [default: none]")
  @Nullable Epoch trustedEpoch;

  @Mixin GasArguments gas = new GasArguments();
  @Mixin ApiArguments api = new ApiArguments();
  @Mixin MeshArguments mesh = new MeshArguments();
  @Mixin RemovedStartOptions removed = new RemovedStartOptions();
  @Mixin EpochArguments epochs = new EpochArguments();
  @Mixin TimingArguments timing = new TimingArguments();
  @Mixin WarmUpArgument warmUp = new WarmUpArgument();
}
