package io.hotshot4j.examples.evmnode.demo;

import io.hotshot4j.examples.sequencer.demo.Demo;
import io.hotshot4j.examples.sequencer.demo.DemoException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The libraries viem and ethers in a Node.js process, which exits when its input ends. */
public final class Wallet implements AutoCloseable {
  private static final String SCRIPT = "wallet.mjs";
  private static final ObjectMapper JSON = new ObjectMapper();

  /** A wallet library. */
  public enum Library {
    VIEM,
    ETHERS;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The result of an action, and when the wallet last called {@code eth_sendRawTransaction}. */
  record Answer(JsonNode result, long sentMillis) {}

  private final Process process;
  private final Path log;

  Wallet(Workspace space, Path key) throws IOException {
    Path script = space.packages().resolve(SCRIPT);
    try (InputStream source = Objects.requireNonNull(Wallet.class.getResourceAsStream(SCRIPT))) {
      Files.write(script, source.readAllBytes());
    }
    log = space.demo().log("wallet");
    process =
        new ProcessBuilder("node", script.toString(), key.toString())
            .redirectError(log.toFile())
            .start();
  }

  /** Signs the account's next transfers without sending them. */
  public List<String> sign(Member via, int count) {
    List<String> signed = new ArrayList<>();
    ask(Library.VIEM, via, "sign", "" + count)
        .result()
        .forEach(raw -> signed.add(raw.asString("")));
    return signed;
  }

  /** Runs an action of the script against a member's client. */
  Answer ask(Library library, Member via, String action, String argument) {
    Map<String, String> request =
        Map.of(
            "library",
            library.toString(),
            "url",
            via.ethUrl().toString(),
            "action",
            action,
            "argument",
            argument);
    JsonNode answer = Demo.attempt(() -> exchange(request));
    if (answer.has("error")) {
      throw new DemoException(
          "'%s' of %s failed on client %s: %s"
              .formatted(action, library, via.number(), answer.path("error").asString("")));
    }
    return new Answer(answer.path("result"), answer.path("sentMillis").asLong(0));
  }

  private JsonNode exchange(Map<String, String> request) throws IOException {
    if (process.isAlive()) {
      process
          .outputWriter(StandardCharsets.UTF_8)
          .append(JSON.writeValueAsString(request))
          .append('\n')
          .flush();
    }
    String line = process.inputReader(StandardCharsets.UTF_8).readLine();
    if (line == null) {
      throw new DemoException("the wallet has exited; see " + log);
    }
    return JSON.readTree(line);
  }

  @Override
  public void close() {
    process.destroy();
  }
}
