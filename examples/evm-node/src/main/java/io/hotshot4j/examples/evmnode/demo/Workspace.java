package io.hotshot4j.examples.evmnode.demo;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.hotshot4j.examples.contracts.Tools;
import io.hotshot4j.examples.sequencer.demo.Demo;
import io.hotshot4j.examples.sequencer.demo.DemoException;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.file.OwnerOnlyFileCreator;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The directories and ports of a local chain.
 *
 * @param bin the directory of the launchers
 * @param packages the directory in which scripts find the npm packages
 * @param directory holds the chain's keys and data
 */
public record Workspace(Demo demo, Path bin, Path packages, Path directory, int firstPort) {
  /** The ports of a member and its client, in ascending order. */
  enum Port {
    API,
    ETH,
    ENGINE,
    MESH
  }

  private static final List<Port> PORTS = List.of(Port.values());

  /** The number of consecutive ports that a chain needs. */
  public static final int PORT_COUNT = (Chain.FOUNDERS + 1) * PORTS.size();

  /**
   * Finds ports for five members, installs the npm packages and empties the directory.
   *
   * @param port the first port; empty to find free ones
   */
  public static Workspace prepare(
      Demo demo, Path bin, Path cache, Path directory, Optional<Integer> port) {
    int first = demo.begin(port, PORT_COUNT);
    demo.say("installing EthereumJS, viem and ethers (first run only) ...");
    return Demo.attempt(() -> {
      Path packages = Tools.packages(cache, Workspace.class, false);
      delete(directory);
      DurableFiles.createDirectories(directory);
      return new Workspace(demo, bin, packages, directory.toAbsolutePath(), first);
    });
  }

  /** Deletes a directory if it exists, without following links. */
  public static void delete(Path directory) throws IOException {
    if (Files.exists(directory)) {
      MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }

  int port(int member, Port kind) {
    return firstPort + (member - 1) * PORTS.size() + PORTS.indexOf(kind);
  }

  /** A demo with L1 has no fifth member, and uses its first port. */
  int l1Port() {
    return port(Chain.FOUNDERS + 1, Port.API);
  }

  Path file(String name) {
    return directory.resolve(name);
  }

  /** Writes a new file that only its owner can read. */
  Path write(String name, String text) {
    return Demo.attempt(() -> {
      OwnerOnlyFileCreator.write(
          file(name), out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
      return file(name);
    });
  }

  /** Runs a command of {@code evm-node} and returns its output. */
  String run(List<String> arguments) {
    List<String> command = new ArrayList<>(List.of(bin.resolve("evm-node").toString()));
    command.addAll(arguments);
    Path errors = demo.log("command");
    return Demo.attempt(() -> {
      Process process = new ProcessBuilder(command).redirectError(errors.toFile()).start();
      process.getOutputStream().close();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.waitFor() != 0) {
        throw new DemoException(
            "evm-node " + arguments.getFirst() + " failed: " + Files.readString(errors).strip());
      }
      return output;
    });
  }
}
