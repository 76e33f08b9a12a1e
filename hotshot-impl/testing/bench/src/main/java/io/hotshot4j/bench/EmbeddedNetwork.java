package io.hotshot4j.bench;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.bench.load.Child;
import io.hotshot4j.bench.load.LoadTransaction;
import io.hotshot4j.bench.load.Outcomes;
import io.hotshot4j.bench.load.Release8;
import io.hotshot4j.bench.load.SocketTarget;
import io.hotshot4j.bench.load.Workspace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Four {@link EmbeddedMember}s and a CDN server, each in its own JVM. */
final class EmbeddedNetwork implements Trips.Trip, Outcomes, AutoCloseable {
  static final int MEMBERS = 4;

  private final Workspace workspace = new Workspace();
  private final List<Child> processes = new ArrayList<>();
  private final List<SocketTarget> members = new ArrayList<>();
  private final BlockingQueue<Long> decided = new LinkedBlockingQueue<>();
  private final List<String> jars;
  private final List<String> flags;
  private long sequence;

  /**
   * Starts the network on another checkout's jars, or on this one's, and waits until it is ready.
   */
  EmbeddedNetwork(List<String> jars, List<String> flags) throws IOException {
    this.flags = flags;
    this.jars = jars;
    String genesis =
        Release8.limitVersion(Connection.genesis(MEMBERS, Availability.ALL), jars)
            .encoded()
            .toHex();
    try {
      int cdn = start(Relay.class, genesis, Settings.TransportKind.cdn).readPort();
      for (int i = 0; i < MEMBERS; i++) {
        start(EmbeddedMember.class, i, cdn, genesis, workspace.directory(i));
      }
      for (int i = 0; i < MEMBERS; i++) {
        members.add(
            new SocketTarget(
                "member " + i, processes.get(1 + i).readPort(), EmbeddedMember.PAYLOAD));
        members.get(i).listen(this);
      }
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  private Child start(Class<?> main, Object... arguments) throws IOException {
    List<String> texts = Stream.of(arguments).map(String::valueOf).toList();
    Child child = Child.start(main.getSimpleName(), main.getName(), texts, flags, jars);
    processes.add(child);
    return child;
  }

  /** Waits until the member that gets the transaction has decided it. */
  @Override
  public void make(int number) throws IOException, InterruptedException {
    long id = LoadTransaction.id(number % MEMBERS, sequence++);
    members.get(number % MEMBERS).submit(new long[] {id});
    if (!Objects.equals(id, decided.poll(1, TimeUnit.MINUTES))) {
      throw new IOException("a transaction was decided twice, or not within a minute");
    }
  }

  Workspace workspace() {
    return workspace;
  }

  double cpuSeconds() {
    return processes.stream().mapToDouble(Child::cpuSeconds).sum();
  }

  @Override
  public void decided(long[] ids) {
    LongStream.of(ids).forEach(decided::add);
  }

  // A refused transaction is never decided, so its trip fails.
  @Override
  public void full(long[] ids) {}

  @Override
  public void failed(long id) {}

  @Override
  public void close() {
    members.forEach(SocketTarget::close);
    processes.forEach(Child::signalKill);
    processes.forEach(Child::close);
    workspace.close();
  }
}
