package io.hotshot4j.examples.l2adaptor.demo;

import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.contracts.Tools;
import io.hotshot4j.examples.sequencer.demo.DemoException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** An ordinary wallet library, in a process of Node.js. */
final class Wallet {
  private static final String SCRIPT = "transfer.mjs";

  private final Path directory;

  private Wallet(Path directory) {
    this.directory = directory;
  }

  /** Installs it if it is missing. */
  static Wallet in(Path cache) throws IOException, InterruptedException {
    Path directory = Tools.wallets(cache, false);
    try (InputStream script = Objects.requireNonNull(Wallet.class.getResourceAsStream(SCRIPT))) {
      Files.write(directory.resolve(SCRIPT), script.readAllBytes());
    }
    return new Wallet(directory);
  }

  /** Sends an ether: hash, status, block, and the balance before and after. */
  JsonNode transfer(URI rollup, long chainId, String mnemonic, EthereumAddress to)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder("node", SCRIPT, rollup + "", chainId + "", mnemonic, to + "")
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new DemoException("the wallet could not send its transaction:\n" + said.strip());
    }
    return new ObjectMapper().readTree(said);
  }
}
