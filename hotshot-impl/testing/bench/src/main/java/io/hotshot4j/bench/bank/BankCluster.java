package io.hotshot4j.bench.bank;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.bench.http.RollupTarget;
import io.hotshot4j.bench.load.Child;
import io.hotshot4j.bench.load.OperatingSystem;
import io.hotshot4j.bench.load.Release8;
import io.hotshot4j.bench.load.SocketTarget;
import io.hotshot4j.bench.load.Target;
import io.hotshot4j.bench.load.Workspace;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import io.hotshot4j.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The processes of a network. This JVM has only the wallets. Not thread-safe. */
public final class BankCluster implements AutoCloseable {
  /** A member can begin with these requests while the next are signed. */
  private static final int REQUESTS_PER_FRAME = 16;

  private final Workspace workspace = new Workspace();
  private final List<Child> jvms = new ArrayList<>();
  private final List<SocketTarget> members = new ArrayList<>();

  /** By thread, because a JVM ends compiler threads that are idle. */
  private final Map<Long, Double> compilerSeconds = new HashMap<>();

  private final BankSettings settings;
  private final List<String> jars;
  private final long limitSeconds;
  private final int membersPerJvm;
  private final MemberProcess process;
  private final Wallets wallets;
  private @Nullable Postgres postgres;

  /**
   * Starts the network, and waits until it is ready.
   *
   * @param jars what precedes this JVM's class path for the members
   * @param limitSeconds after this time, a member counts as hung and is ended
   */
  public BankCluster(BankSettings settings, Accounts accounts, List<String> jars, long limitSeconds)
      throws IOException, InterruptedException {
    this.settings = settings;
    this.jars = jars;
    this.limitSeconds = limitSeconds;
    membersPerJvm = settings.processes ? 1 : settings.members;
    try {
      Path directory = Files.createDirectory(workspace.directory(0)).toAbsolutePath();
      postgres =
          settings.database == BankSettings.Database.postgresql ? new Postgres(directory) : null;
      List<PublicKey> keys =
          IntStream.range(0, settings.members)
              .mapToObj(i -> NodeHome.of(MemberProcess.home(directory, i)).publicKey())
              .toList();
      Genesis newest =
          GenesisRulesAndMachineVersion.newest(1).applyTo(Genesis.of(Committee.ofEqualStake(keys)));
      Genesis genesis = Release8.limitRules(newest, jars);
      wallets = new Wallets(accounts, genesis);
      process =
          new MemberProcess(
              directory,
              genesis,
              Stream.generate(FreePorts::next).limit(settings.members).toList(),
              postgres == null ? "" : postgres.url(),
              (long) settings.historyMebibytes << 20,
              wallets.length);
      accounts.write(process.accounts());
      startMissing();
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Starts the JVMs that are not running, and waits until their members are ready. */
  public void startMissing() throws IOException {
    for (int first = members.size(); first < settings.members; first += membersPerJvm) {
      List<Integer> own = IntStream.range(first, first + membersPerJvm).boxed().toList();
      Child jvm =
          Child.start(
              "the JVM of " + own,
              MemberProcess.class.getName(),
              process.arguments(own),
              settings.flags,
              jars);
      jvms.add(jvm);
      jvm.endAfter(limitSeconds);
    }
    while (members.size() < settings.members) {
      int port = jvms.get(members.size() / membersPerJvm).readPort();
      members.add(new SocketTarget("a member", port, wallets::pack, REQUESTS_PER_FRAME));
    }
  }

  /** Kills the last JVM with SIGKILL. */
  public void killLast() throws InterruptedException {
    for (int i = 0; i < membersPerJvm; i++) {
      members.removeLast().close();
    }
    try (Child last = jvms.removeLast()) {
      last.kill();
    }
  }

  /** Returns the running members. */
  public List<Target> targets() {
    return List.copyOf(members);
  }

  /** Returns new clients of the members' HTTP APIs, which the caller closes. */
  public List<Target> httpTargets(boolean inBatches) throws IOException {
    List<Target> clients = new ArrayList<>();
    for (SocketTarget member : members) {
      int port = (int) member.number(Count.API_PORT.ordinal());
      clients.add(new RollupTarget(port, wallets::next, inBatches ? REQUESTS_PER_FRAME : 1));
    }
    return clients;
  }

  /** Returns the source of the requests. */
  public Wallets wallets() {
    return wallets;
  }

  /** Asks every member. */
  public LongSummaryStatistics count(Count count) {
    return members.stream().mapToLong(member -> member.number(count.ordinal())).summaryStatistics();
  }

  /** Returns the CPU time of the members and the database. */
  public double cpuSeconds() {
    return processes().mapToDouble(OperatingSystem::treeCpuSeconds).sum();
  }

  /** Returns the part of the CPU time that the JIT compilers took. */
  public double compilerSeconds() {
    jvms.forEach(
        jvm -> compilerSeconds.putAll(OperatingSystem.compilerSeconds(jvm.handle().pid())));
    return compilerSeconds.values().stream().mapToDouble(each -> each).sum();
  }

  /** Returns the bytes that the members and the database have written. */
  public long writtenBytes() {
    return processes().mapToLong(OperatingSystem::treeWrittenBytes).sum();
  }

  /** Returns the resident memory of the largest JVM. */
  public double rssMegabytes() {
    return jvms.stream().mapToDouble(Child::rssMegabytes).max().orElse(0);
  }

  private Stream<ProcessHandle> processes() {
    Stream<Child> database = postgres == null ? Stream.of() : Stream.of(postgres.server);
    return Stream.concat(jvms.stream(), database).map(Child::handle);
  }

  @Override
  public void close() throws IOException {
    try (workspace) {
      members.forEach(SocketTarget::close);
      jvms.forEach(Child::close);
      if (postgres != null) {
        postgres.close();
      }
    }
  }
}
