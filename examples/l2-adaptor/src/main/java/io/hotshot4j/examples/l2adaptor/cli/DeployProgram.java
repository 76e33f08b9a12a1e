package io.hotshot4j.examples.l2adaptor.cli;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.ClientException;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.examples.common.ProgramException;
import io.hotshot4j.examples.common.cli.Converters;
import io.hotshot4j.examples.common.cli.Programs;
import io.hotshot4j.examples.common.cli.Version;
import io.hotshot4j.examples.ethereum.EthereumAddress;
import io.hotshot4j.examples.ethereum.EthereumKey;
import io.hotshot4j.examples.ethereum.JsonRpcClient;
import io.hotshot4j.examples.ethereum.JsonRpcException;
import io.hotshot4j.examples.l2adaptor.KnownNetwork;
import io.hotshot4j.examples.l2adaptor.writer.Deployment;
import io.hotshot4j.examples.l2adaptor.writer.StateSignatures;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Makes the contracts of a rollup on L1 and prints where they are. */
@Command(
    name = "l2-adaptor " + DeployProgram.NAME,
    mixinStandardHelpOptions = true,
    sortOptions = false,
    usageHelpAutoWidth = true,
    versionProvider = Version.class,
    description =
        "Makes the rollup contract on L1, and for phase 2 the light client that it believes; prints"
            + " their addresses.")
final class DeployProgram implements Callable<Integer> {
  /** What makes it of l2-adaptor. */
  static final String NAME = "deploy";

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  @Spec private @Nullable CommandSpec spec;
  @Mixin private L1Arguments l1 = new L1Arguments();

  @Option(
      names = "--sequencer-url",
      required = true,
      split = ",",
      paramLabel = "URL",
      converter = Values.Http.class,
      description = "API of a node of the HotShot network. Required.")
  private List<URI> sequencers = new ArrayList<>();

  @Option(
      names = "--genesis",
      paramLabel = "HASH",
      converter = Converters.HashValue.class,
      description =
          "Hash of that network's genesis. The contract believes its committee, so make sure of it."
              + " [default: what the first node says]")
  private @Nullable Hash genesis;

  @Option(
      names = "--namespace",
      required = true,
      paramLabel = "NUMBER",
      converter = Converters.Namespace.class,
      description = "The rollup's namespace in HotShot, by default its chain id. Required.")
  private long namespace;

  @Option(
      names = "--first-height",
      defaultValue = "1",
      paramLabel = "HEIGHT",
      converter = Converters.Height.class,
      description = "First HotShot block that concerns the rollup. [default: 1]")
  private long firstHeight;

  @Option(
      names = "--phase",
      defaultValue = "2",
      paramLabel = "1|2",
      description =
          "1: this account brings the transactions and is trusted with them; 2: anybody brings"
              + " finalized states that the members have signed. [default: 2]")
  private int phase;

  static CommandLine commandLine(Map<String, String> environment) {
    return Programs.commandLine(new DeployProgram(), AdaptorArguments.VARIABLES, environment);
  }

  @Override
  public Integer call() throws InterruptedException {
    EthereumKey key =
        l1.key().orElseThrow(() -> new ProgramException("missing --sequencer-mnemonic: who pays"));
    if (l1.providers.isEmpty()) {
      throw new ProgramException("missing --l1-provider: where the contracts are to be");
    }
    if (phase != 1 && phase != 2) {
      throw new ProgramException("--phase is " + phase + ", not 1 or 2");
    }
    Deployment deployment = new Deployment(new JsonRpcClient(l1.providers.get(0), PATIENCE), key);
    try {
      if (phase == 1) {
        say("rollup", deployment.operatedRollup(namespace, firstHeight));
        return 0;
      }
      Genesis network = network();
      EthereumAddress lightClient =
          deployment.lightClient(network, new StateSignatures(network, sequencers).committee());
      say("light client", lightClient);
      say("rollup", deployment.rollup(namespace, lightClient, firstHeight));
      return 0;
    } catch (IOException | JsonRpcException | ClientException | IllegalArgumentException e) {
      throw new ProgramException(String.valueOf(e.getMessage()), e);
    }
  }

  private Genesis network() {
    Hash hash = KnownNetwork.genesis(Optional.ofNullable(genesis), Optional.empty(), sequencers);
    try (HotShotClient client = HotShotClient.connect(hash, sequencers)) {
      return client.genesis();
    }
  }

  private void say(String what, EthereumAddress address) {
    PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
    out.println(what + " " + address);
    out.flush();
  }
}
