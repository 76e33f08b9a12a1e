package io.hotshot4j.bench;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.bench.load.Cluster;
import io.hotshot4j.bench.load.Counters;
import io.hotshot4j.bench.load.LoadTransaction;
import io.hotshot4j.bench.load.Loaded;
import io.hotshot4j.bench.load.OperatingSystem;
import io.hotshot4j.bench.load.Outcomes;
import io.hotshot4j.bench.load.Target;
import io.hotshot4j.bench.load.Workspace;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Every replica in this JVM; CPU is told apart by thread names. */
final class LocalCluster implements Cluster {
  private static final String CDN_THREADS = "hotshot-cdn-server";

  private final List<Replica> replicas = new ArrayList<>();
  private final List<Target> targets = new ArrayList<>();
  private Optional<Relay> relay = Optional.empty();

  interface Replica extends Loaded, AutoCloseable {
    /** Throws if the replica has a state, and it is not that after this many transactions. */
    default void verify(long confirmed) {}

    @Override
    void close();
  }

  interface Factory {
    Replica start(ReplicaParts parts) throws IOException;
  }

  LocalCluster(Settings settings, Workspace workspace, Factory factory)
      throws IOException, InterruptedException, ExecutionException {

    Genesis genesis = settings.genesis();
    List<Transport> transports = new ArrayList<>();
    List<Connection> connections = new ArrayList<>();
    if (settings.transport() == Settings.TransportKind.memory) {
      MemoryNetwork memory = MemoryNetwork.create();
      genesis
          .committee()
          .members()
          .forEach(member -> transports.add(memory.endpoint(member.key().toPeerId())));
    } else {
      Relay started = Relay.start(settings);
      relay = Optional.of(started);
      for (int i = 0; i < settings.nodes(); i++) {
        connections.add(Connection.open(settings.transport(), i, started.port(), genesis));
      }
      for (Connection connection : connections) {
        genesis = connection.genesis().get();
        transports.add(connection.transport().apply(genesis));
      }
    }
    for (int i = 0; i < settings.nodes(); i++) {
      LocalTarget target = new LocalTarget(settings.payload);
      Optional<Path> directory =
          settings.isDurable() ? Optional.of(workspace.directory(i)) : Optional.empty();
      CountingTransport transport = new CountingTransport(transports.get(i));
      Replica replica =
          factory.start(
              new ReplicaParts(i, genesis, transport, directory, settings.replica(), target));
      target.replica = replica;
      replicas.add(replica);
      targets.add(target);
      if (!connections.isEmpty()) {
        // On one machine, the TLS handshakes of all members at once would exceed their timeout.
        connections.get(i).awaitDirectPeers(i);
      }
    }
  }

  void verify(long confirmed) {
    replicas.forEach(replica -> replica.verify(confirmed));
  }

  @Override
  public List<Target> targets() {
    return targets;
  }

  @Override
  public double replicaCpuSeconds() {
    return OperatingSystem.cpuSeconds(ProcessHandle.current().pid())
        - generatorCpuSeconds()
        - threadSeconds(CDN_THREADS);
  }

  @Override
  public double generatorCpuSeconds() {
    return threadSeconds("bench-");
  }

  @Override
  public double cdnCpuSeconds() {
    return threadSeconds(CDN_THREADS)
        + relay.map(server -> server.cpuSeconds().getAsDouble()).orElse(0.0);
  }

  @Override
  public List<Double> rssMegabytes() {
    double all = OperatingSystem.rssMegabytes(ProcessHandle.current().pid());
    return Collections.nCopies(replicas.size(), all / replicas.size());
  }

  @Override
  public List<Counters> counters() {
    List<Counters> counters = new ArrayList<>();
    for (Replica replica : replicas) {
      Counters own = replica.counters();
      counters.add(counters.isEmpty() ? own : own.withoutGc());
    }
    return counters;
  }

  @Override
  public void close() {
    replicas.forEach(Replica::close);
    relay.ifPresent(server -> server.stop().run());
  }

  private static double threadSeconds(String prefix) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long nanos = 0;
    for (long id : threads.getAllThreadIds()) {
      ThreadInfo info = threads.getThreadInfo(id);
      if (info != null && info.getThreadName().startsWith(prefix)) {
        nanos += Math.max(0, threads.getThreadCpuTime(id));
      }
    }
    return nanos / 1e9;
  }

  /** Submits on a thread of the generator's, so that its work is counted there. */
  private static final class LocalTarget implements Target, Outcomes {
    private final int payload;
    private final ExecutorService lane =
        Executors.newSingleThreadExecutor(DaemonThreads.named("bench-target"));
    @Nullable Replica replica;
    private volatile @Nullable Outcomes results;
    private LongStream.@Nullable Builder unreported;

    LocalTarget(int payload) {
      this.payload = payload;
    }

    @Override
    public void listen(Outcomes listener) {
      results = listener;
    }

    /** Merges the ids that arrive before the lane runs, so that single ones cost no more. */
    @Override
    public synchronized void decided(long[] ids) {
      LongStream.Builder batch = unreported;
      if (batch == null) {
        batch = LongStream.builder();
        unreported = batch;
        report(listener -> listener.decided(takeDecided()));
      }
      for (long id : ids) {
        batch.add(id);
      }
    }

    private synchronized long[] takeDecided() {
      long[] ids = Objects.requireNonNull(unreported).build().toArray();
      unreported = null;
      return ids;
    }

    @Override
    public void full(long[] ids) {
      report(listener -> listener.full(ids));
    }

    @Override
    public void failed(long id) {
      report(listener -> listener.failed(id));
    }

    private void report(Consumer<Outcomes> outcome) {
      lane.execute(() -> outcome.accept(Objects.requireNonNull(results)));
    }

    @Override
    public void submit(long[] ids) {
      int length = LoadTransaction.ID_BYTES + payload;
      lane.execute(
          () -> Objects.requireNonNull(replica).submit(LoadTransaction.pack(ids, payload), length));
    }

    @Override
    public void close() {
      lane.shutdownNow();
    }
  }
}
