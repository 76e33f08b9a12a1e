package io.hotshot4j.bench.http;

import io.hotshot4j.bench.load.Child;
import io.hotshot4j.bench.load.Workspace;
import io.hotshot4j.testkit.FreePorts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A CDN server and four durable sequencers, started by the launchers that users run. */
public final class Sequencers implements AutoCloseable {
  private static final int MEMBERS = 4;
  private static final String BY_HASH = "/v0/availability/transaction/hash/";

  private final Path bin;
  private final Workspace workspace = new Workspace();
  private final List<Integer> ports = Stream.generate(FreePorts::next).limit(MEMBERS + 1).toList();

  private final List<Api> apis = ports.subList(0, MEMBERS).stream().map(Api::new).toList();

  /** The members, followed by the CDN server. */
  private final List<Child> processes = new ArrayList<>();

  /** Starts the network, and waits until it is ready. */
  public Sequencers(Path bin, String minProposeTime) throws IOException, InterruptedException {
    this.bin = bin;
    try {
      processes.add(
          start(
              MEMBERS,
              "cdn-server",
              "--num-nodes=" + MEMBERS,
              "--start-delay=0s",
              "--min-propose-time=" + minProposeTime));
      for (int member = 0; member < MEMBERS; member++) {
        processes.add(member, start(member));
      }
      awaitReady();
    } catch (IOException e) {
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
    for (Api api : apis) {
      api.await("/readyz");
    }
  }

  /** Returns the ports of the members' APIs. */
  public List<Integer> ports() {
    return ports.subList(0, MEMBERS);
  }

  /** Returns the number of transactions that every member serves. */
  public long served() throws IOException {
    long least = Long.MAX_VALUE;
    for (int member = 0; member < MEMBERS; member++) {
      least = Math.min(least, served(member));
    }
    return least;
  }

  /** Returns the number of transactions that one member serves. */
  public long served(int member) throws IOException {
    return Long.parseLong(
        apis.get(member)
            .get("/v0/node/transactions/count")
            .orElseThrow(() -> new IOException("member " + member + " does not count")));
  }

  /** A transaction and the time from its submission until another member served it. */
  public record Trip(String hash, long nanos) {}

  /** Waits for a transaction at one member, and then asks another for it every millisecond. */
  public Trip trip(int from, int length) throws IOException, InterruptedException {
    byte[] transaction = Template.transaction(length);
    ByteBuffer.wrap(transaction).putLong(Long.BYTES, ThreadLocalRandom.current().nextLong());
    long start = System.nanoTime();
    String decided =
        apis.get(from % MEMBERS)
            .post("/v0/submit/wait", transaction)
            .orElseThrow(() -> new IOException("an idle member has not decided a transaction"));
    int at = decided.indexOf("0x");
    String hash = decided.substring(at, decided.indexOf('"', at));
    while (apis.get((from + 2) % MEMBERS).get(BY_HASH + hash).isEmpty()) {
      if (System.nanoTime() - start > TimeUnit.MINUTES.toNanos(1)) {
        throw new IOException("transaction " + hash + " was not served within a minute");
      }
      Thread.sleep(1);
    }
    return new Trip(hash, System.nanoTime() - start);
  }

  /** Returns the nanoseconds that member 0 takes to serve a decided transaction. */
  public long lookUp(String hash) throws IOException {
    long start = System.nanoTime();
    if (apis.get(0).get(BY_HASH + hash).isEmpty()) {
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
    apis.forEach(Api::close);
    workspace.close();
  }
}
