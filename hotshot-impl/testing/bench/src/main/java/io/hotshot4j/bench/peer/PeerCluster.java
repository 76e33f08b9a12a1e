package io.hotshot4j.bench.peer;

import io.hotshot4j.bench.load.ChildCluster;
import io.hotshot4j.bench.load.SocketTarget;
import io.hotshot4j.bench.load.Target;
import io.hotshot4j.bench.load.Workspace;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A peer's replicas, each a process; the load goes to their leader. */
final class PeerCluster extends ChildCluster {
  private static final long ELECTION_MILLIS = 60_000;
  private static final long POLL_MILLIS = 100;

  private @Nullable Target target;

  PeerCluster(Peer peer, int nodes, int payload, boolean synced, Workspace workspace)
      throws IOException, InterruptedException {
    PeerSetup setup =
        new PeerSetup(
            0,
            payload,
            synced,
            workspace.directory(0),
            workspace.shared(),
            PeerSetup.freePorts(nodes * PeerSetup.PORTS));
    try {
      for (int i = 0; i < nodes; i++) {
        replicas.add(peer.start(setup.forReplica(i, workspace.directory(i))));
      }
      for (int i = 0; i < nodes; i++) {
        connections.add(
            new SocketTarget(peer + " replica " + i, replicas.get(i).readPort(), payload));
      }
      target = peer.target(awaitLeader(), setup);
    } catch (IOException | InterruptedException | RuntimeException e) {
      close();
      throw e;
    }
  }

  private SocketTarget awaitLeader() throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ELECTION_MILLIS);
    while (System.nanoTime() - end < 0) {
      for (SocketTarget connection : connections) {
        if (connection.takesLoad()) {
          return connection;
        }
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
    throw new IllegalStateException(
        "no leader was elected within " + ELECTION_MILLIS / 1000 + " s");
  }

  @Override
  public List<Target> targets() {
    return target == null ? List.of() : List.of(target);
  }

  @Override
  public double cdnCpuSeconds() {
    return 0;
  }

  @Override
  public void close() {
    if (target != null) {
      target.close();
    }
    super.close();
  }
}
