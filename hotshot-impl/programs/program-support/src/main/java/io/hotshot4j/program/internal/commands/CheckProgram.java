package io.hotshot4j.program.internal.commands;

import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.chain.ChainTools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Verifies a stored chain. */
@Command(
    name = "${bundle:program} check",
    description =
        "Verifies the whole chain in a data directory against its genesis: checksums, changes of"
            + " members, certificates, parent links, payloads and the snapshot. The node may be running."
            + " Exits with 0 if all is valid; otherwise prints the first error and exits with 1.")
public class CheckProgram extends ChainProgram {
  @Parameters(paramLabel = "DIR", description = "Data directory of a node.")
  private @Nullable Path directory;

  public CheckProgram(Function<Path, ChainTools> tools) {
    super(tools);
  }

  /**
   * Lets a subclass verify the files that only its kind of node has, and throw if one is damaged.
   * It is called once the chain has been found valid; {@code chain} is the summary of that check.
   */
  protected void checkOtherFiles(NodeHome home, String chain) {}

  @Override
  protected void run() {
    List<String> repairs = new ArrayList<>();
    String chain = timed(() -> tools(directory).check(repairs::add));
    NodeHome home = NodeHome.of(Objects.requireNonNull(directory));
    checkOtherFiles(home, chain);
    say("good: " + chain);
    if (Files.notExists(home.keyFile())) {
      say("there is no key.pem: unless the node is new or uses --key, restore it from your backup");
    }
    repairs.forEach(repair -> say("the next start repairs this crash damage: " + repair));
  }
}
