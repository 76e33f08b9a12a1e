package io.hotshot4j.examples.l2adaptor.cli;

import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.examples.l2adaptor.Adaptor;
import io.hotshot4j.examples.l2adaptor.Rules;
import io.hotshot4j.examples.l2adaptor.feed.AnvilNode;
import io.hotshot4j.examples.l2adaptor.feed.ChainBuilder;
import io.hotshot4j.examples.l2adaptor.setup.KnownContract;
import io.hotshot4j.examples.l2adaptor.writer.PostedBlocks;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.L1Arguments;
import io.hotshot4j.program.internal.cli.Subcommand;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Feeds a rollup node from a phase 1 contract's data, without HotShot. */
@Command(
    name = "l2-adaptor rebuild",
    description =
        "Executes everything that a phase 1 contract holds on a rollup node, without HotShot. "
            + "Prints the node's last block. Run it again to continue.")
final class RebuildProgram extends Subcommand {
  private static final Duration PAUSE = Duration.ofMillis(100);

  @Mixin private ContractArgument contract = new ContractArgument();

  @Option(
      names = "--l1-provider",
      required = true,
      paramLabel = "URL",
      converter = Converters.Provider.class,
      description = "Comma-separated JSON-RPC URLs of L1 providers, tried in order. Required.")
  private List<URI> providers = new ArrayList<>();

  @Option(
      names = "--l2-provider",
      required = true,
      paramLabel = "URL",
      converter = Converters.Http.class,
      description =
          "JSON-RPC URL of a new rollup node, started like any other of this rollup. No adaptor "
              + "may feed it meanwhile. Required.")
  private URI rollup = URI.create("");

  @Override
  protected void run() throws IOException, InterruptedException {
    L1Client l1 = open(providers);
    if (KnownContract.read(l1.patientProviders(), contract.address).isOfRelease2()) {
      throw new ProgramException(
          contract.address
              + " was deployed with release 2, so L1 lacks the blocks' times: run an adaptor to"
              + " feed the node from HotShot");
    }
    JsonRpc node = new JsonRpc(rollup, L1Arguments.TIMEOUT);
    Rules rules = new Rules(Adaptor.chainId(node));
    ChainBuilder builder = new ChainBuilder(new AnvilNode(node), rules.chainId());
    try (PostedBlocks blocks = download(l1)) {
      // Data that cannot be used, such as that of another chain id, must leave the node untouched.
      blocks.forEach(rules, _ -> {});
      blocks.forEach(rules, builder::execute);
    }
    Json head = node.call("eth_getBlockByNumber", "latest", false);
    say("block " + head.field("number").quantity());
    say("hash " + head.field("hash").text());
    say("state root " + head.field("stateRoot").text());
  }

  private PostedBlocks download(L1Client l1) throws IOException, InterruptedException {
    List<String> problems = new ArrayList<>();
    for (Rpc provider : l1.patientProviders()) {
      try {
        return PostedBlocks.download(provider, contract.address, PAUSE);
      } catch (IOException e) {
        problems.add((e instanceof RpcException ? "" : provider + ": ") + e.getMessage());
      }
    }
    throw new IOException("nothing was executed; " + String.join("; ", problems));
  }
}
