package io.hotshot4j.examples.evmnode.bridge;

import io.hotshot4j.examples.common.ProgramException;
import io.hotshot4j.examples.common.cli.Converters;
import io.hotshot4j.examples.common.cli.L1Arguments;
import io.hotshot4j.examples.common.cli.Subcommand;
import io.hotshot4j.examples.common.cli.Values;
import io.hotshot4j.examples.evmnode.settlement.Nodes;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and checks that {@code deposit} and {@code withdraw} share. */
abstract class BridgeCommand extends Subcommand {
  @Option(
      names = "--bridge",
      required = true,
      paramLabel = "ADDRESS",
      converter = Values.Address.class,
      description = "The 'bridge' address that 'evm-node deploy --bridge' printed. Required.")
  private EthereumAddress address = EthereumAddress.ZERO;

  @Option(
      names = "--sequencer-url",
      required = true,
      split = ",",
      paramLabel = "URL",
      converter = Values.Http.class,
      description = "Comma-separated API URLs of nodes, used for failover. Required.")
  private List<URI> nodes = new ArrayList<>();

  @Mixin private L1Arguments l1 = new L1Arguments();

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

  final EthereumKey key() {
    return Optional.ofNullable(keyFile)
        .map(KeyFile::read)
        .or(l1::key)
        .orElseThrow(
            () -> new ProgramException("--account-key or --sequencer-mnemonic is required"));
  }

  final Progress progress() {
    return new Progress(this::tell, timeout, System::nanoTime, Thread::sleep);
  }

  /** Returns the bridge, if it belongs to the chain of the nodes. */
  final Link link() throws IOException {
    return Link.of(l1.clients().get(0), address, new Nodes(nodes));
  }
}
