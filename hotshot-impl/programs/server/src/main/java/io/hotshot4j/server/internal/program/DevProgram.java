package io.hotshot4j.server.internal.program;

import static java.util.stream.Collectors.joining;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.LogLevel;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.program.internal.cli.Removed;
import io.hotshot4j.program.internal.cli.Subcommand;
import io.hotshot4j.program.internal.http.ApiSettings;
import io.hotshot4j.program.internal.http.PortFault;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.rollup.L1Wallet;
import io.hotshot4j.server.internal.web.WebModule;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateSummary;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Runs a whole network for development, with its members in this JVM. */
@Command(
    name = "${bundle:program} dev",
    description =
        "Starts anvil as L1, deploys the contracts, runs four members and funds test accounts, all"
            + " on 127.0.0.1. Ctrl-C stops it, and deletes its state unless --state is given.")
@Removed(
    option = "--fast-finality",
    advice = "remove it, because a new network has the newest protocol version")
final class DevProgram extends Subcommand {
  private static final int MEMBERS = 4;
  private static final int PORTS = 1 + 2 * MEMBERS;

  /**
   * The index of the anvil test account that pays the rollup's gas on L1. It is the last one, so
   * that users have all the others.
   */
  private static final int PAYER = 9;

  private static final long DEPOSIT_GWEI = 100_000_000_000L;
  private static final Duration STEP_LIMIT = Duration.ofMinutes(3);

  private final Definition rollup;
  private final Resources parts = new Resources();
  private final List<RollupNode> members = new ArrayList<>();
  private final List<CompletableFuture<Void>> ends = new ArrayList<>();
  private volatile boolean isStopping;

  /** Empty until anvil has started, and in a program without L1. */
  private Optional<DevL1> startedL1 = Optional.empty();

  @Option(
      names = "--port",
      paramLabel = "PORT",
      converter = Converters.Port.class,
      description =
          "First of nine free ports: a rollup's L1, the four HTTP APIs, and the mesh. [default: 8545]")
  private int port = 8545;

  @Option(
      names = "--accounts",
      paramLabel = "COUNT",
      description =
          "How many of anvil's test accounts deposit 100 ether, with their address as the data,"
              + " from 0 to 9. [default: 3]")
  private int accounts = 3;

  @Option(
      names = "--anvil",
      paramLabel = "PROGRAM",
      description = "Foundry's anvil. [default: anvil, on the PATH]")
  private String anvil = "anvil";

  @Option(
      names = "--state",
      paramLabel = "DIR",
      description =
          "Keep the whole network in this directory, and continue from it at the next start. [default: none]")
  private @Nullable Path kept;

  @Option(
      names = "--rehearse",
      description =
          "Run this program on a copy of --state, which stays unchanged. One member executes all old blocks again,"
              + " and the network switches to this program's machine version and migrates.")
  private boolean rehearses;

  @Option(
      names = "--log-level",
      paramLabel = "LEVEL",
      converter = Converters.Level.class,
      description = "Log level of the members: error, warn, info, debug or trace. [default: warn]")
  private LogLevel logLevel = LogLevel.WARN;

  private interface Condition {
    boolean holds() throws IOException;
  }

  DevProgram(Definition rollup) {
    this.rollup = rollup;
  }

  @Override
  protected void run() throws IOException, InterruptedException {
    if (accounts < 0 || accounts > PAYER) {
      throw new ParameterException(program(), "--accounts must be from 0 to " + PAYER);
    }
    if (port > 65_536 - PORTS) {
      throw new ParameterException(program(), "--port must be at most " + (65_536 - PORTS));
    }
    if (rehearses && kept == null) {
      throw new ParameterException(
          program(), "--rehearse needs --state, from a run of the previous version");
    }
    Optional<String> fault = PortFault.inRange(port, PORTS);
    if (fault.isPresent()) {
      throw new ProgramException(fault.get() + ": choose the first of nine free ports with --port");
    }
    logLevel.apply();
    Programs.closeAtExit(this::stop);
    try {
      Path directory = parts.open(Scratch::create).path();
      DevState given =
          new DevState(kept == null ? directory.resolve("state") : kept, rollup.hasL1());
      boolean isNew = !given.open();
      if (rehearses && isNew) {
        throw new ProgramException(
            "there is nothing to rehearse on: first run the previous version with --state " + kept);
      }
      if (isNew && rollup.hasL1()) {
        rollup.requireChoiceOfExit();
      }
      DevState state =
          rehearses ? given.copyForRehearsal(directory.resolve("state"), MEMBERS) : given;
      if (rollup.hasL1()) {
        startRollup(directory, state, isNew);
      } else {
        startWithoutL1(directory, state, isNew);
      }
      while (!isStopping) {
        pause();
      }
    } catch (IOException | RuntimeException e) {
      // Failure policy: after a signal, a step fails only because its parts are closed.
      if (!isStopping) {
        throw e;
      }
    } finally {
      stop();
    }
  }

  private void startRollup(Path directory, DevState state, boolean isNew)
      throws IOException, InterruptedException {
    DevL1 l1 = parts.open(() -> DevL1.start(anvil, port, directory, state.chain(), isKept()));
    startedL1 = Optional.of(l1);
    bundle(directory);
    await("waiting for anvil", l1::isListening);
    String bridge = isNew ? bootstrap(l1, state) : resume(l1, state);
    say("L1       " + l1.url() + " (chain id " + DevL1.CHAIN_ID + ")");
    say("bridge   " + bridge);
    describeNetwork(state);
    describeAccounts(isNew);
    sayReady("import a test key into your wallet, and open ", "rollup");
  }

  private void startWithoutL1(Path directory, DevState state, boolean isNew)
      throws IOException, InterruptedException {
    bundle(directory);
    if (isNew) {
      createGenesis(state);
    }
    startMembers(state, List.of());
    if (isNew) {
      awaitMembers("waiting for the members", _ -> true);
      Files.createFile(state.readyMark());
    } else {
      awaitMigration();
    }
    describeNetwork(state);
    sayReady("open ", "network");
  }

  private boolean isKept() {
    return kept != null && !rehearses;
  }

  private void stop() {
    isStopping = true;
    LogLevel.ERROR.apply(); // Each member would warn that the others are offline.
    parts.close();
  }

  private void bundle(Path directory) throws InterruptedException {
    Optional<Path> module =
        rollup
            .page()
            .filter(Files::isDirectory)
            .map(page -> page.resolve(BundleProgram.MODULE))
            .filter(Files::notExists);
    if (module.isPresent()) {
      tell("writing " + module.get());
      try {
        WebModule.bundle(directory.resolve("web"), module.get());
      } catch (IOException e) {
        tell("warning: the page will not work: " + e.getMessage());
      }
    }
  }

  private Genesis createGenesis(DevState state) throws IOException {
    List<Seat> seats =
        IntStream.rangeClosed(1, MEMBERS)
            .mapToObj(n -> rollup.seat(NodeHome.of(state.home(n)).key()))
            .toList();
    Genesis genesis = rollup.genesis(seats, () -> DevL1.CHAIN_ID);
    Files.writeString(state.genesis(), GenesisFile.format(genesis));
    for (int n = 1; n <= MEMBERS; n++) {
      // Marked keys sign at once, so no member waits for those that start after it.
      NodeHome home = NodeHome.of(state.home(n));
      home.nextStart().markNewKey(home.publicKey());
    }
    return genesis;
  }

  /** Sets up and starts a new rollup, and returns the address of its bridge contract. */
  private String bootstrap(DevL1 l1, DevState state) throws IOException, InterruptedException {
    Genesis genesis = createGenesis(state);
    tell("deploying the contracts");
    String payer = DevL1.secret(PAYER).toHex();
    String bridge =
        rollup.deployment(genesis).step(1).window(Duration.ofDays(30)).deploy(l1.url(), payer);
    startMembers(state, l1Options(l1, bridge));
    try (L1Wallet wallet = L1Wallet.connect(l1.url(), bridge, payer)) {
      await("waiting for the bridge to open", wallet::isOpen);
    }
    deposit(l1, bridge);
    awaitMembers(
        "waiting for the members to follow L1",
        node -> node.l1Status().position().filter(it -> it.next() >= accounts).isPresent());
    Files.writeString(state.readyMark(), bridge);
    return bridge;
  }

  /** Deposits for all test accounts at once, because each deposit waits for L1's finality. */
  private void deposit(DevL1 l1, String bridge) throws IOException, InterruptedException {
    List<Callable<Long>> deposits = new ArrayList<>();
    for (int account = 0; account < accounts; account++) {
      String secret = DevL1.secret(account).toHex();
      deposits.add(() -> {
        try (L1Wallet wallet = L1Wallet.connect(l1.url(), bridge, secret)) {
          return wallet.deposit(DEPOSIT_GWEI, Bytes.ofHex(wallet.address()));
        }
      });
    }
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Long> each : threads.invokeAll(deposits)) {
        each.get();
      }
    } catch (ExecutionException e) {
      throw new IOException(FailureText.describe(e.getCause()), e);
    }
  }

  private String resume(DevL1 l1, DevState state) throws IOException, InterruptedException {
    String bridge = Files.readString(state.readyMark());
    Files.writeString(state.readyMark(), bridge);
    startMembers(state, l1Options(l1, bridge));
    awaitMigration();
    return bridge;
  }

  private void awaitMigration() throws IOException, InterruptedException {
    int version = rollup.machine().machineVersion();
    awaitMembers(
        "waiting for machine version " + version + " and its migration",
        node -> {
          StateSummary now = node.summary();
          return now.machineVersion() == version && !now.isMigrating();
        });
    say(
        "resumed  machine version "
            + version
            + " at height "
            + members.getFirst().state().summary().height());
  }

  private static List<String> l1Options(DevL1 l1, String bridge) {
    return List.of(
        "--bridge=" + bridge,
        "--l1-provider=" + l1.url(),
        "--l1-public-url=" + l1.url(),
        "--l1-post-interval=2s",
        "--l1-poll-interval=500ms",
        "--gas-per-day=1000000000000");
  }

  private void startMembers(DevState state, List<String> l1Options) {
    tell("starting four members");
    for (int n = 1; n <= MEMBERS; n++) {
      Map<String, String> environment =
          n == 1 && rollup.hasL1()
              ? Map.of(ProviderArguments.PAYER_VARIABLE, DevL1.secret(PAYER).toHex())
              : Map.of();
      CommandLine run = rollup.adapt(RunProgram.commandLine(rollup, environment));
      Stream<String> options =
          Stream.of(
              "--home=" + state.home(n),
              "--genesis=" + state.genesis(),
              "--retain=all",
              "--port=" + (port + n),
              "--page-origins=*",
              "--peer-port=" + (port + MEMBERS + n),
              "--peers=" + ApiSettings.LOOPBACK + ":" + (port + MEMBERS + 1));
      run.parseArgs(Stream.concat(options, l1Options.stream()).toArray(String[]::new));
      RollupNode member = parts.open(run.<RunProgram>getCommand()::start);
      members.add(member);
      ends.add(member.state().ended().toCompletableFuture());
    }
  }

  private void awaitMembers(String step, Predicate<ReplicatedState<?>> isDone)
      throws IOException, InterruptedException {
    await(
        step,
        () ->
            members.stream()
                .allMatch(it -> it.state().readiness().isReady() && isDone.test(it.state())));
  }

  private String url(int member) {
    return "http://" + ApiSettings.LOOPBACK + ":" + (port + member);
  }

  private void describeNetwork(DevState state) {
    say("genesis  " + GenesisFile.read(state.genesis()).hash());
    say("nodes    " + IntStream.rangeClosed(1, MEMBERS).mapToObj(this::url).collect(joining(" ")));
  }

  private void describeAccounts(boolean isNew) {
    for (int account = 0; account < accounts; account++) {
      Bytes secret = DevL1.secret(account);
      say("account  " + EthereumKey.of(secret).address() + " key 0x" + secret.toHex());
    }
    if (accounts > 0) {
      say(
          (isNew ? "Each has deposited 100 ether. " : "")
              + "These keys are public: never send real funds to them.");
    }
  }

  private void sayReady(String toOpenPage, String kind) {
    String next =
        rollup.page().filter(Files::isDirectory).isPresent() || rollup.packagedPage().isPresent()
            ? toOpenPage + url(1)
            : "try curl " + url(1) + "/v0/info";
    String fate =
        isKept() ? "keeps its state" : rehearses ? "deletes the copy" : "deletes its state";
    say("ready: " + next + " (Ctrl-C stops the " + kind + " and " + fate + ")");
  }

  private void await(String step, Condition condition) throws IOException, InterruptedException {
    tell(step);
    long begun = System.nanoTime();
    while (!condition.holds()) {
      pause();
      if (System.nanoTime() - begun > STEP_LIMIT.toNanos()) {
        String why =
            members.stream()
                .flatMap(it -> it.problem().stream())
                .findFirst()
                .orElse("try --log-level info");
        throw new ProgramException("timed out " + step + ": " + why);
      }
    }
  }

  /** Waits a moment, and throws if anvil or a member has failed. */
  private void pause() throws IOException, InterruptedException {
    Thread.sleep(200);
    if (startedL1.isPresent()) {
      startedL1.get().requireAlive();
    }
    try {
      ends.forEach(end -> end.getNow(null));
    } catch (CompletionException e) {
      throw new ProgramException("a member has stopped: " + Programs.message(e), e);
    }
  }
}
