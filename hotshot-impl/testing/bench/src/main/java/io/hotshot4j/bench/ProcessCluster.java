package io.hotshot4j.bench;

import io.hotshot4j.bench.load.Child;
import io.hotshot4j.bench.load.ChildCluster;
import io.hotshot4j.bench.load.SocketTarget;
import io.hotshot4j.bench.load.Target;
import io.hotshot4j.bench.load.Workspace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A process for the relay, if any, and one for each replica; this one makes the load. */
final class ProcessCluster extends ChildCluster {
  /**
   * A young generation that holds what is in flight, so that nothing is copied twice; a heap that
   * is touched at the start, so that resident memory that grows later is something else. Six JVMs
   * share two cores, and full blocks mean few views: the code of a view is compiled early, and only
   * that of a transaction or a TLS record is worth the optimizing compiler's time.
   */
  private static final String JVM_OPTIONS =
      "-Xms224m -Xmx224m -XX:+AlwaysPreTouch -Xmn96m -XX:SurvivorRatio=4 -XX:+UseSerialGC"
          + " -XX:Tier0InvokeNotifyFreqLog=4 -XX:Tier3InvocationThreshold=30"
          + " -XX:Tier3MinInvocationThreshold=15 -XX:Tier3CompileThreshold=500"
          + " -XX:Tier3LoadFeedback=1000 -XX:Tier4LoadFeedback=1000"
          + " -XX:Tier4InvocationThreshold=60000 -XX:Tier4MinInvocationThreshold=200"
          + " -XX:Tier4CompileThreshold=150000 -XX:Tier4BackEdgeThreshold=300000"
          + " -XX:MaxInlineLevel=5 -XX:FreqInlineSize=120 -XX:InlineSmallCode=800"
          + " -XX:CompileCommand=quiet"
          + " -XX:CompileCommand=CompileThresholdScaling,sun.security.ssl.*::*,0.125"
          + " -XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.*::*,0.125";

  private final int loaded;
  private final Relay relay;
  private double cpuOfTheDead;

  ProcessCluster(Settings settings, Workspace workspace) throws IOException {
    loaded = settings.nodes() - settings.dead;
    relay = Relay.start(settings);
    try {
      for (int i = 0; i < settings.nodes(); i++) {
        List<String> arguments =
            Stream.of(i, settings.transport(), relay.port(), settings.genesis().encoded().toHex())
                .map(String::valueOf)
                .collect(Collectors.toCollection(ArrayList::new));
        arguments.addAll(settings.replica().arguments());
        if (settings.isDurable()) {
          arguments.add(workspace.directory(i).toString());
        }
        replicas.add(start("replica " + i, ReplicaProcess.class, arguments));
      }
      for (int i = 0; i < settings.nodes(); i++) {
        int loadPort = replicas.get(i).readPort();
        connections.add(new SocketTarget("replica " + i, loadPort, settings.payload));
      }
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Starts the JVM of a replica or of the CDN. */
  static Child start(String name, Class<?> main, List<String> arguments) throws IOException {
    return Child.start(name, main.getName(), arguments, jvmOptions(), List.of());
  }

  /** Flags of the CDN and of each replica. */
  static List<String> jvmOptions() {
    return Child.jvmOptions("HOTSHOT_BENCH_JVM_OPTIONS", JVM_OPTIONS);
  }

  /** Ends the replicas that take no load, without a word of warning. */
  void killTheIdle() throws InterruptedException {
    while (replicas.size() > loaded) {
      Child last = replicas.removeLast();
      cpuOfTheDead += last.cpuSeconds();
      connections.removeLast().close();
      last.kill();
    }
  }

  @Override
  public List<Target> targets() {
    return List.copyOf(connections.subList(0, loaded));
  }

  @Override
  public double replicaCpuSeconds() {
    return cpuOfTheDead + super.replicaCpuSeconds();
  }

  @Override
  public double cdnCpuSeconds() {
    return relay.cpuSeconds().getAsDouble();
  }

  @Override
  public void close() {
    super.close();
    relay.stop().run();
  }
}
