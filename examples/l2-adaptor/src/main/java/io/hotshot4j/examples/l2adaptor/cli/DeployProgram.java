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
        "Deploys the rollup contract on L1 and, for phase 2, its light client. Prints their"
            + " addresses.")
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
      description = "API URL of a HotShot node. Required.")
  private List<URI> sequencers = new ArrayList<>();

  @Option(
      names = "--genesis",
      paramLabel = "HASH",
      converter = Converters.HashValue.class,
      description =
          "Genesis hash of the network. Verify it: the contract trusts its committee. "
              + "[default: the hash that the first node reports]")
  private @Nullable Hash genesis;

  @Option(
      names = "--namespace",
      required = true,
      paramLabel = "NUMBER",
      converter = Converters.Namespace.class,
      description = "The rollup's namespace in HotShot, usually its chain id. Required.")
  private long namespace;

  @Option(
      names = "--first-height",
      defaultValue = "1",
      paramLabel = "HEIGHT",
      converter = Converters.Height.class,
      description = "Height of the first HotShot block that the rollup uses. [default: 1]")
  private long firstHeight;

  @Option(
      names = "--phase",
      defaultValue = "2",
      paramLabel = "1|2",
      description =
          "1: this account is trusted to post the transactions; 2: anyone can post finalized "
              + "states signed by the members. [default: 2]")
  private int phase;

  static CommandLine commandLine(Map<String, String> environment) {
    return Programs.commandLine(new DeployProgram(), AdaptorArguments.VARIABLES, environment);
  }

  @Override
  public Integer call() throws InterruptedException {
    EthereumKey key =
        l1.key().orElseThrow(() -> new ProgramException("--sequencer-mnemonic is required"));
    if (l1.providers.isEmpty()) {
      throw new ProgramException("--l1-provider is required: the JSON-RPC URL of L1");
    }
    if (phase != 1 && phase != 2) {
      throw new ProgramException("--phase is " + phase + "; must be 1 or 2");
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
