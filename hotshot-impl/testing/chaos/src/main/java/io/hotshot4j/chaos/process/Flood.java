package io.hotshot4j.chaos.process;

import static io.hotshot4j.chaos.process.MemberPaths.DIRECT;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Hosts;
import io.hotshot4j.harness.NodeApi;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.ScenarioException;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Connections that must be refused, at the mesh port of member 1 of a network on loopback.
 *
 * <p>The member must keep its direct paths and grow by at most 128 MiB. It must refuse a silent
 * connection within 5 s, or 13 s after a TLS handshake, and an oversized frame or a wrong key
 * within 2 s.
 */
final class Flood {
  private static final int VICTIM = 1;
  private static final int SILENT = 2_000;
  private static final int SILENT_IN_TLS = 100;
  private static final int CLAIMS = 50;

  /** The mesh waits 2 s for the first byte, and 10 s for the hello. */
  private static final Duration SILENT_LIMIT = Duration.ofSeconds(5);

  private static final Duration HELLO_LIMIT = Duration.ofSeconds(13);
  private static final Duration REFUSAL_LIMIT = Duration.ofSeconds(2);

  /** A quarter of what a single frame claims. It leaves room for garbage. */
  private static final long MAX_GROWTH_MIB = 128;

  private static final long SAMPLE_MILLIS = 500;

  private final Stages stages;
  private final Program victim;
  private final Memory before;

  /** In MiB. The heap includes garbage. */
  private record Memory(long heap, long buffers, long resident) {
    Memory max(Memory other) {
      return new Memory(
          Math.max(heap, other.heap),
          Math.max(buffers, other.buffers),
          Math.max(resident, other.resident));
    }

    boolean exceeds(Memory start) {
      return heap + buffers > start.heap + start.buffers + MAX_GROWTH_MIB
          || resident > start.resident + MAX_GROWTH_MIB;
    }

    @Override
    public String toString() {
      return "heap %s, direct buffers %s, RSS %s MiB".formatted(heap, buffers, resident);
    }
  }

  private Flood(Stages stages) {
    this.stages = stages;
    this.victim = stages.processes.sequencer(VICTIM);
    this.before = memory();
  }

  static void run(Setup setup) {
    try (Stages stages = new Stages(setup, Hosts.LOOPBACK)) {
      int port = ProcessNetwork.freePort();
      stages.processes.configure(VICTIM, List.of("--peer-port=" + port));

      stages.start(DIRECT);
      Intruders intruders = new Intruders(port);
      Genesis genesis = genesis(stages.processes.api(VICTIM));
      // Otherwise the CDN server would hide the loss of a direct path.
      stages.processes.cdn().kill();
      Flood flood = new Flood(stages);
      stages.report.line("node 1 before: " + flood.before + "; the CDN server is killed");
      flood.wave(SILENT + " silent connections", SILENT_LIMIT, () -> intruders.silent(SILENT));
      flood.wave(
          SILENT_IN_TLS + " silent after the TLS handshake",
          HELLO_LIMIT,
          () -> intruders.silentInTls(SILENT_IN_TLS));
      flood.wave(
          CLAIMS + " raw frames of 512 MiB", REFUSAL_LIMIT, () -> intruders.claims(CLAIMS, false));
      flood.wave(
          CLAIMS + " frames of 512 MiB inside TLS",
          REFUSAL_LIMIT,
          () -> intruders.claims(CLAIMS, true));
      flood.wave(
          "a peer whose key is no member",
          REFUSAL_LIMIT,
          () -> List.of(NonMember.knock(genesis, port, Stages.SHORT)));
      stages.report.line("node 1 after: " + flood.memory());
      stages.conclude();
    }
  }

  /** Runs a wave, which returns how long each refusal took. */
  private void wave(String what, Duration limit, Callable<List<Duration>> wave) {
    long refusedBefore = refused();
    FutureTask<List<Duration>> lives = new FutureTask<>(wave);
    DaemonThreads.start("chaos-flood", lives);
    Memory peak = before;
    boolean stayedDirect = true;
    do {
      Eventually.pause(SAMPLE_MILLIS);
      peak = peak.max(memory());
      stayedDirect &= stages.paths.areAll(DIRECT, stages.processes.members());
    } while (!lives.isDone());
    List<Duration> times;
    try {
      times = lives.get().stream().sorted().toList();
    } catch (ExecutionException | InterruptedException e) {
      throw new ScenarioException(what + ": " + e.getMessage(), e);
    }
    stages.end(what, "");
    stages.report.time(
        "    refused",
        "at the latest after",
        times.getLast(),
        limit,
        "median %s ms; node 1 counted %s; at most %s"
            .formatted(times.get(times.size() / 2).toMillis(), refused() - refusedBefore, peak));
    if (peak.exceeds(before)) {
      stages.report.fault(
          what + ": the memory of node 1 grew by more than " + MAX_GROWTH_MIB + " MiB");
    }
    if (!stayedDirect) {
      stages.report.fault(what + ": a direct path was lost");
    }
  }

  private long refused() {
    return (long)
        Metrics.of(stages.processes.api(VICTIM)).sum("hotshot_mesh_refused_connections_total");
  }

  private Memory memory() {
    victim.await("node 1 is alive", () -> true);
    Metrics metrics = Metrics.of(stages.processes.api(VICTIM));
    return new Memory(
        (long) metrics.sum("jvm_memory_used_bytes", "area=\"heap\"") >> 20,
        (long) metrics.sum("jvm_buffer_memory_used_bytes", "id=\"direct\"") >> 20,
        victim.residentBytes() >> 20);
  }

  private static Genesis genesis(NodeApi api) {
    Hash hash = Hash.parse(api.required("/v0/members/status").path("genesis").asString(""));
    try (HotShotClient client = HotShotClient.connect(hash, List.of(api.url()))) {
      return client.genesis();
    }
  }
}
