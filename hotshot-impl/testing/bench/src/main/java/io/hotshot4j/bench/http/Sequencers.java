package io.hotshot4j.bench.http;

import io.hotshot4j.bench.load.Child;
import io.hotshot4j.bench.load.Workspace;
import io.hotshot4j.program.internal.loopback.LoopbackClient;
import io.hotshot4j.testkit.FreePorts;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A CDN server and four durable sequencers, started by the launchers that users run. */
public final class Sequencers implements AutoCloseable {
  private static final int MEMBERS = 4;
  private static final String BY_HASH = "/v0/availability/transaction/hash/";

  private final Path bin;
  private final Workspace workspace = new Workspace();
  private final List<Integer> ports = Stream.generate(FreePorts::next).limit(MEMBERS + 1).toList();

  private final List<LoopbackClient> apis = ports().stream().map(LoopbackClient::new).toList();

  private final ClientPool clients = new ClientPool(ports.subList(0, MEMBERS));

  /** The members, followed by the CDN server. */
  private final List<Child> processes = new ArrayList<>();

  /**
   * Starts the network, and waits until it is ready.
   *
   * @param minProposeTime null for the default
   */
  public Sequencers(Path bin, @Nullable String minProposeTime)
      throws IOException, InterruptedException {
    this.bin = bin;
    List<String> options = new ArrayList<>(List.of("--num-nodes=" + MEMBERS, "--start-delay=0s"));
    if (minProposeTime != null) {
      options.add("--min-propose-time=" + minProposeTime);
    }
    try {
      processes.add(start(MEMBERS, "cdn-server", options.toArray(String[]::new)));
      for (int member = 0; member < MEMBERS; member++) {
        processes.add(member, start(member));
      }
      awaitReady();
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  private Child start(int member) throws IOException {
    return start(
        member,
        "sequencer",
        "--cdn-url=tcp://127.0.0.1:" + ports.get(MEMBERS),
        "--storage=" + workspace.directory(member));
  }

  private Child start(int index, String program, String... options) throws IOException {
    if (!Files.isExecutable(bin.resolve(program))) {
      throw new IOException(bin.resolve(program) + " is missing; set --bin to examples/bin");
    }
    List<String> command = new ArrayList<>(List.of(bin.resolve(program).toString()));
    command.addAll(List.of("--host=127.0.0.1", "--port=" + ports.get(index), "--log-level=warn"));
    command.addAll(List.of(options));
    return Child.startWithoutAnswers(program, command);
  }

  /** Waits until every member is ready. */
  public void awaitReady() throws IOException, InterruptedException {
    for (LoopbackClient api : apis) {
      api.await("/readyz");
    }
  }

  /** Returns the members' directories. */
  public Workspace workspace() {
    return workspace;
  }

  /** Returns the ports of the members' APIs. */
  public List<Integer> ports() {
    return ports.subList(0, MEMBERS);
  }

  /** Returns the number of transactions that every member serves. */
  public long served() throws IOException {
    return counts().getMin();
  }

  /** Returns the number of transactions that one member serves. */
  public long served(int member) throws IOException {
    return count(member, "/v0/node/transactions/count");
  }

  /** Returns the number of transactions that at least one member serves. */
  public long servedByAny() throws IOException {
    return counts().getMax();
  }

  private LongSummaryStatistics counts() throws IOException {
    LongSummaryStatistics counts = new LongSummaryStatistics();
    for (int member = 0; member < MEMBERS; member++) {
      counts.accept(served(member));
    }
    return counts;
  }

  /** Returns the number of blocks that member 0 serves, including empty ones. */
  public long blocks() throws IOException {
    return count(0, "/v0/status/block-height");
  }

  private long count(int member, String path) throws IOException {
    return Long.parseLong(
        apis.get(member)
            .get(path)
            .orElseThrow(() -> new IOException("member " + member + " does not answer " + path)));
  }

  /** Returns the total length of member 0's files, apart from its warm-up's. */
  public long diskBytes() throws IOException {
    return length(workspace.directory(0).toFile());
  }

  /** A file that is deleted meanwhile counts as empty. */
  private static long length(File file) {
    File[] children = file.listFiles((_, name) -> !name.equals(".warm-up"));
    return children == null
        ? file.length()
        : Stream.of(children).mapToLong(Sequencers::length).sum();
  }

  /**
   * Waits for a transaction at one member, and then asks another for it every millisecond. Any
   * thread may call this.
   *
   * @return the hash of the transaction
   */
  public String trip(int from, int length) throws IOException, InterruptedException {
    return clients.use(own -> trip(own.get(from % MEMBERS), own.get((from + 2) % MEMBERS), length));
  }

  private static String trip(LoopbackClient first, LoopbackClient second, int length)
      throws IOException, InterruptedException {
    byte[] transaction = Template.transaction(length);
    ByteBuffer.wrap(transaction).putLong(Long.BYTES, ThreadLocalRandom.current().nextLong());
    long start = System.nanoTime();
    String decided =
        first
            .post("/v0/submit/wait", transaction)
            .orElseThrow(() -> new IOException("a member has not decided a transaction"));
    int at = decided.indexOf("0x");
    String hash = decided.substring(at, decided.indexOf('"', at));
    while (second.get(BY_HASH + hash).isEmpty()) {
      if (System.nanoTime() - start > TimeUnit.MINUTES.toNanos(1)) {
        throw new IOException("transaction " + hash + " was not served within a minute");
      }
      Thread.sleep(1);
    }
    return hash;
  }

  /** Returns the nanoseconds that member 0 takes to serve a decided transaction. */
  public long lookUp(String hash) throws IOException {
    long start = System.nanoTime();
    if (apis.getFirst().get(BY_HASH + hash).isEmpty()) {
      throw new IOException("transaction " + hash + " is no longer served");
    }
    return System.nanoTime() - start;
  }

  /** Kills all members at once with SIGKILL, and starts them again. */
  public void killAndRestart() throws IOException, InterruptedException {
    List<Child> members = processes.subList(0, MEMBERS);
    members.forEach(Child::signalKill);
    for (int member = 0; member < MEMBERS; member++) {
      members.get(member).close();
      members.set(member, start(member));
    }
  }

  /** Returns the executable and the arguments of a member's JVM, as its launcher chose them. */
  public ProcessHandle.Info jvm() {
    return processes.getFirst().handle().info();
  }

  /** Returns the CPU time of all processes. */
  public double cpuSeconds() {
    return processes.stream().mapToDouble(Child::cpuSeconds).sum();
  }

  /** Returns the resident memory of the largest process. */
  public double rssMegabytes() {
    return processes.stream().mapToDouble(Child::rssMegabytes).max().orElse(0);
  }

  @Override
  public void close() {
    processes.forEach(Child::signalKill);
    processes.forEach(Child::close);
    apis.forEach(LoopbackClient::close);
    clients.close();
    workspace.close();
  }
}
