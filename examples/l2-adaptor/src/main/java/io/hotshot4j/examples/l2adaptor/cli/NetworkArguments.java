package io.hotshot4j.examples.l2adaptor.cli;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.examples.l2adaptor.KnownNetwork;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.SubmitToken;
import io.hotshot4j.program.internal.options.NodeConverters;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** How the subcommands that activate rules 2 reach HotShot. */
final class NetworkArguments {
  @Option(
      names = "--sequencer-url",
      required = true,
      split = ",",
      paramLabel = "URL",
      converter = Converters.Http.class,
      description = "Comma-separated API URLs of HotShot nodes. Required.")
  List<URI> sequencers = new ArrayList<>();

  @Option(
      names = "--submit-token-file",
      paramLabel = "FILE",
      description = AdaptorArguments.TOKEN_HELP)
  private @Nullable Path tokenFile;

  @Mixin private SubmitToken submitToken = new SubmitToken();

  @Option(
      names = "--genesis",
      paramLabel = "HASH",
      converter = Converters.HashValue.class,
      description =
          "Genesis hash of the network. Verify it: the contract trusts its committees. "
              + "[default: the hash that the first node reports]")
  @Nullable Hash genesis;

  @Option(
      names = "--checkpoint",
      paramLabel = "HEIGHT:HASH",
      converter = NodeConverters.ToCheckpoint.class,
      description = AdaptorArguments.CHECKPOINT_HELP)
  private @Nullable Checkpoint checkpoint;

  @Option(
      names = "--chain-id",
      paramLabel = "NUMBER",
      converter = Converters.Height.class,
      description = "The rollup's chain id. [default: its namespace]")
  @Nullable Long chainId;

  /** Connects to the network of --genesis, or else to this one, or else to the first node's. */
  HotShotClient connect(Optional<Hash> known, Map<String, String> environment) {
    Optional<String> token =
        submitToken.read(tokenFile, AdaptorArguments.TOKEN_VARIABLE, environment, sequencers);
    Hash hash =
        KnownNetwork.genesis(
            Optional.ofNullable(genesis).or(() -> known), Optional.empty(), sequencers);
    HotShotClient client = KnownNetwork.connect(hash, sequencers, Optional.ofNullable(checkpoint));
    return token.map(client::withPlainTextToken).orElse(client);
  }
}
