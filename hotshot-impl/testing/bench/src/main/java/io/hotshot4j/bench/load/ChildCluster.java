package io.hotshot4j.bench.load;

import java.util.ArrayList;
import java.util.List;

/** A cluster whose replicas are child processes. This process generates the load. */
public abstract class ChildCluster implements Cluster {
  /** The running replicas. */
  protected final List<Child> replicas = new ArrayList<>();

  /** One connection to each running replica. */
  protected final List<SocketTarget> connections = new ArrayList<>();

  @Override
  public double replicaCpuSeconds() {
    return replicas.stream().mapToDouble(Child::cpuSeconds).sum();
  }

  @Override
  public double generatorCpuSeconds() {
    return OperatingSystem.cpuSeconds(ProcessHandle.current().pid());
  }

  @Override
  public List<Double> rssMegabytes() {
    return replicas.stream().map(Child::rssMegabytes).toList();
  }

  @Override
  public List<Counters> counters() {
    return connections.stream().map(SocketTarget::counters).toList();
  }

  @Override
  public void close() {
    connections.forEach(SocketTarget::close);
    replicas.forEach(Child::close);
  }
}
