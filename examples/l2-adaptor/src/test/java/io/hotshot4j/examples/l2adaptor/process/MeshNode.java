package io.hotshot4j.examples.l2adaptor.process;

import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFileException;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.examples.sequencer.cli.NodeProgram;
import io.hotshot4j.examples.sequencer.node.Sequencer;
import io.hotshot4j.harness.NodeApi;
import io.hotshot4j.harness.Program;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.testkit.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** A sequencer of a mesh on loopback, in this JVM or as a process. */
final class MeshNode implements AutoCloseable {
  final KeyPair key = Ed25519.generate();
  final NodeApi api = new NodeApi(0, FreePorts.next());
  final Path keyFile;
  private final int peerPort = FreePorts.next();
  private final Path home;
  private final boolean isProcess;
  private Optional<AutoCloseable> running = Optional.empty();

  /** Takes the options of {@code sequencer}. */
  @Command(name = "sequencer")
  private static final class Embedded extends NodeProgram {
    @Option(names = "--l1-provider")
    private @Nullable URI provider;

    @Override
    protected List<URI> l1Providers() {
      return Optional.ofNullable(provider).stream().toList();
    }

    @Override
    protected Optional<Duration> l1Poll() {
      return Optional.of(Duration.ofMillis(500));
    }

    Sequencer start(List<String> options) {
      io.hotshot4j.program.internal.cli.Programs.commandLine(this, Map.of(), Map.of())
          .parseArgs(options.toArray(String[]::new));
      return Sequencer.start(settings());
    }

    @Override
    public Integer call() {
      throw new UnsupportedOperationException();
    }
  }

  MeshNode(Path home, boolean isProcess) throws IOException, KeyFileException {
    this.home = Files.createDirectories(home);
    this.isProcess = isProcess;
    keyFile = home.resolve("key.pem");
    KeyFiles.write(keyFile, key, Optional.empty());
  }

  /** Starts a founder for the first time. */
  void found(Path genesis, List<MeshNode> peers) throws Exception {
    NodeHome.of(home.resolve("state")).nextStart().markNewKey(key.publicKey());
    start(genesis, peers, List.of());
  }

  /** Stops the node if it runs, and starts it. */
  void start(Path genesis, List<MeshNode> peers, List<String> more) throws Exception {
    close();
    List<String> options = new ArrayList<>(more);
    options.addAll(
        List.of(
            "--host=127.0.0.1",
            "--port=" + api.port(),
            "--peer-host=127.0.0.1",
            "--peer-port=" + peerPort,
            peers.stream()
                .map(peer -> "127.0.0.1:" + peer.peerPort)
                .collect(Collectors.joining(",", "--peers=", "")),
            "--key=" + keyFile,
            "--genesis=" + genesis,
            "--storage=" + home.resolve("state"),
            "--block-spacing=200ms"));
    if (isProcess) {
      options.add(0, Program.launchers().resolve("sequencer").toString());
      Program program = new Program("sequencer", home.resolve("log"), options);
      running = Optional.of(program);
      program.start();
    } else {
      running = Optional.of(new Embedded().start(options));
    }
  }

  @Override
  public void close() {
    try {
      if (running.isPresent()) {
        running.get().close();
      }
    } catch (Exception e) {
      throw new AssertionError(e);
    }
    running = Optional.empty();
  }
}
