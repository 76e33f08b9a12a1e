package io.hotshot4j.chaos.cli;

import io.hotshot4j.chaos.evm.CallRecorder;
import io.hotshot4j.chaos.evm.EvmDrill;
import io.hotshot4j.chaos.evm.Measurement;
import io.hotshot4j.examples.evmnode.cli.EvmDemoProgram;
import io.hotshot4j.examples.evmnode.cli.HttpUrl;
import io.hotshot4j.examples.evmnode.demo.Chain;
import io.hotshot4j.examples.evmnode.demo.Clients;
import io.hotshot4j.examples.evmnode.demo.EthereumJs;
import io.hotshot4j.examples.evmnode.demo.EvmDemo;
import io.hotshot4j.examples.evmnode.demo.Traffic;
import io.hotshot4j.examples.evmnode.demo.Wallet;
import io.hotshot4j.examples.evmnode.demo.Workspace;
import io.hotshot4j.examples.sequencer.cli.DemoSteps;
import io.hotshot4j.examples.sequencer.demo.Demo;
import io.hotshot4j.examples.sequencer.demo.DemoException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.Program;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.program.internal.file.FileFaults;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Tests or measures an EVM chain with real execution clients. */
@Command(
    name = "evm-drill",
    sortOptions = false,
    abbreviateSynopsis = true,
    description =
        "Runs an EVM chain of four members with transactions from viem and ethers. It kills a client"
            + " and a member, adds a fifth member, kills everything at once, and compares all"
            + " blocks on all clients. Uses EthereumJS unless you name your own clients."
            + " Requires Node.js 26 or later.")
public final class EvmDrillProgram extends Program {
  private static final int MAX_BLOCKS = 10_000;

  @Option(
      names = "--blocks",
      paramLabel = "COUNT",
      description = "Blocks to make under steady load, up to 10000. [default: 100]")
  private int blocks = 100;

  @Option(
      names = "--max-missed",
      paramLabel = "COUNT",
      description = "Fail if more seconds than this have no block meanwhile. [default: 2]")
  private int maxMissed = 2;

  @Option(
      names = "--fork",
      paramLabel = "cancun|prague",
      description = "Fork of the EthereumJS clients. [default: prague]")
  private @Nullable String fork;

  @Option(
      names = "--measure",
      description = "Measure the time to finality instead, without faults.")
  private boolean measure;

  @Option(
      names = "--warm-up",
      paramLabel = "DURATION",
      converter = Converters.Wait.class,
      description = "Time under load before --measure starts to count. [default: 60s]")
  private Duration warmUp = Duration.ofSeconds(60);

  @Option(
      names = "--port",
      paramLabel = "PORT",
      converter = Converters.Port.class,
      description =
          "First of 20 consecutive ports. [default: 20000, or 20100, 20200 ... if a port is in use]")
  private @Nullable Integer port;

  @ArgGroup(
      exclusive = false,
      heading = "%nYour own clients, which must be at block 0 and are never killed:%n")
  private @Nullable OwnClients own;

  /** The options for clients that the user runs. */
  static final class OwnClients {
    @Option(
        names = "--engine-urls",
        required = true,
        split = ",",
        paramLabel = "URL",
        converter = HttpUrl.class,
        description = "Engine APIs of five clients; four suffice for --measure.")
    private List<URI> engineUrls = new ArrayList<>();

    @Option(
        names = "--eth-urls",
        required = true,
        split = ",",
        paramLabel = "URL",
        converter = HttpUrl.class,
        description = "Their JSON-RPC APIs, in the same order.")
    private List<URI> ethUrls = new ArrayList<>();

    @Option(
        names = "--jwt-secret",
        required = true,
        paramLabel = "FILE",
        description = "File with the JWT secret that they share.")
    private @Nullable Path jwtSecret;

    @Option(
        names = "--evm-genesis",
        required = true,
        paramLabel = "FILE",
        description = "Their genesis file.")
    private @Nullable Path genesis;

    @Option(
        names = "--funded-key",
        required = true,
        paramLabel = "FILE",
        description = "File with the private key of a funded account, as 64 hex digits.")
    private @Nullable Path fundedKey;
  }

  EvmDrillProgram() {}

  /** Runs the program. */
  public static void main(String[] arguments) {
    System.exit(commandLine().execute(arguments));
  }

  static CommandLine commandLine() {
    return Programs.commandLine(new EvmDrillProgram(), Map.of(), Map.of());
  }

  @Override
  public Integer call() {
    require(blocks >= 1 && blocks <= MAX_BLOCKS, "--blocks must be from 1 to " + MAX_BLOCKS);
    require(maxMissed >= 0, "--max-missed must be 0 or more");
    require(fork == null || fork.matches("cancun|prague"), "--fork must be cancun or prague");
    require(fork == null || own == null, "--evm-genesis sets the fork, so omit --fork");
    return DemoSteps.run(
        program(),
        (_, bin, state) -> {
          try {
            runIn(bin, state, Optional.ofNullable(own).map(this::check));
          } catch (IOException e) {
            throw new DemoException(FileFaults.explain(e), e);
          }
        });
  }

  private Clients check(OwnClients given) {
    int needed = measure ? Chain.FOUNDERS : Chain.FOUNDERS + 1;
    for (List<URI> urls : List.of(given.engineUrls, given.ethUrls)) {
      require(
          urls.stream().limit(needed).distinct().count() == needed,
          "--engine-urls and --eth-urls each need " + needed + " different URLs");
    }
    Clients clients =
        new Clients(
            given.engineUrls,
            given.ethUrls,
            Objects.requireNonNull(given.jwtSecret),
            Objects.requireNonNull(given.genesis),
            Objects.requireNonNull(given.fundedKey));
    program().getOut().println("sending from " + clients.fundedAccount());
    return clients;
  }

  /** The drill has its own list of processes, so that it can run beside a demo. */
  private void runIn(Path bin, Path state, Optional<Clients> given) throws IOException {
    Files.createDirectories(state);
    Path directory = Files.createTempDirectory(state, "evm-drill-");
    Demo demo = new Demo(bin, directory, program().getOut());
    demo.say("logs and data are in " + directory + " until the drill has passed");
    Workspace space =
        Workspace.prepare(
            demo,
            bin,
            state.resolve(EvmDemoProgram.TOOLS),
            directory.resolve("chain"),
            Optional.ofNullable(port));
    Programs.closeAtExit(() -> {
      if (Files.exists(directory)) {
        demo.stop();
      }
    });
    Clients clients = given.orElseGet(() -> EthereumJs.configure(space, !"cancun".equals(fork)));
    try (CallRecorder recorder = new CallRecorder()) {
      run(
          new Chain(space, measure ? recorder.inFrontOf(clients) : clients, given.isEmpty()),
          recorder);
    } finally {
      demo.stop();
    }
    Workspace.delete(directory);
  }

  private void run(Chain chain, CallRecorder recorder) throws IOException {
    try (Wallet wallet = chain.openWallet()) {
      chain.start();
      if (measure) {
        new Measurement(chain, recorder).run(wallet, warmUp, Duration.ofSeconds(blocks));
        return;
      }
      new EvmDemo(chain, new Traffic(chain, wallet)).show();
      EvmDrill drill = new EvmDrill(chain, wallet);
      drill.steady(blocks, maxMissed);
      drill.join();
      drill.killAll();
      drill.verify();
      chain.say("the drill has passed");
    }
  }

  private void require(boolean condition, String message) {
    if (!condition) {
      throw new ParameterException(program(), message);
    }
  }
}
