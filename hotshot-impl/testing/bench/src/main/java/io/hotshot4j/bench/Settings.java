package io.hotshot4j.bench;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.bench.peer.Peer;
import io.hotshot4j.runtime.NodeBuilder;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** What to measure, from the command line. */
final class Settings {
  /** How frames travel. */
  enum TransportKind {
    memory,
    cdn,
    cdntls,
    mesh,
    fallback,
    nats;

    boolean usesTls() {
      return this == cdntls || this == mesh || this == fallback;
    }

    boolean usesCdn() {
      return this == cdn || this == cdntls || this == fallback;
    }
  }

  /** Where records go. */
  enum StorageKind {
    memory,
    durable
  }

  @Option(
      names = "--peer",
      paramLabel = "SYSTEM",
      description =
          "Measure another system instead: ${COMPLETION-CANDIDATES}. These tolerate only"
              + " crash faults and always run as separate processes.")
  @Nullable Peer peer;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "Number of replicas, 1 to 64. Default: 4, or 3 with --peer.")
  @Nullable Integer nodes;

  @Option(
      names = "--processes",
      description = "Run each replica and the CDN server in its own process.")
  boolean processes;

  @Option(
      names = "--dead",
      paramLabel = "N",
      description = "Replicas to kill after the warm-up, fewer than a third. They never get load.")
  int dead;

  @Option(
      names = "--transport",
      paramLabel = "KIND",
      description =
          "${COMPLETION-CANDIDATES}; cdntls is the CDN over TLS, and fallback the mesh with the CDN behind it. Default: cdn with --processes, otherwise memory.")
  @Nullable TransportKind transport;

  @Option(
      names = "--da-committee",
      paramLabel = "K",
      description =
          "Send payloads to the K members with the most stake, and shares to the others."
              + " By default every replica stores every payload.")
  @Nullable Integer daCommittee;

  @Option(
      names = "--without-vid",
      description = "With --da-committee, send empty shares. Unsafe; for comparison only.")
  boolean withoutVid;

  @Option(names = "--no-commit-votes", description = "The members cast no commit votes.")
  boolean noCommitVotes;

  @Option(
      names = "--spin-wait",
      paramLabel = "MS",
      description = "How long a replica spins for the next message, 0 to 10. Counts as CPU time.")
  int spinWait;

  @Option(
      names = "--storage",
      paramLabel = "KIND",
      description = "memory or durable. With --peer, memory means files that are not synced.")
  StorageKind storage = StorageKind.memory;

  @Option(
      names = "--payload",
      paramLabel = "BYTES",
      description = "Bytes per transaction, excluding its 8-byte id, 0 to 1000000.")
  int payload = 1024;

  @Option(names = "--seconds", paramLabel = "S", description = "Length of a measurement window.")
  int seconds = 15;

  @Option(
      names = "--warmup",
      paramLabel = "S",
      description = "Length of the warm-up. A shorter one than the default leaves the JVMs cold.")
  int warmup = 60;

  @Option(
      names = "--warmup-window",
      paramLabel = "W",
      description =
          "Minimum transactions in flight during a closed-loop warm-up, so that the JIT"
              + " compiler sees enough load.")
  int warmupWindow = 1024;

  @Option(
      names = "--window",
      paramLabel = "W",
      description =
          "Closed loop: total transactions in flight. Default: 1024, unless --rate is set.")
  @Nullable Integer window;

  @Option(
      names = "--rate",
      paramLabel = "R",
      description =
          "Open loop: total transactions per second. Latency is measured from the"
              + " scheduled submission time.")
  @Nullable Integer rate;

  @Option(
      names = "--repeat",
      paramLabel = "K",
      description = "Windows to measure after one warm-up. Their medians are printed last.")
  int repeat = 1;

  @Option(names = "--json", description = "Print one JSON object per window to standard output.")
  boolean json;

  /** The settings that some arguments of {@code run} give. */
  static Settings of(List<String> arguments) {
    Bench bench = CommandLine.populateCommand(new Bench(), arguments.toArray(String[]::new));
    bench.settings.check(bench);
    return bench.settings;
  }

  /** Fails with what is allowed if a value is out of range. */
  void check(Program program) {
    program.requireRange("--nodes", nodes(), 1, 64);
    program.requireRange("--payload", payload, 0, 1_000_000);
    program.requireAtLeast("--seconds", seconds, 1);
    program.requireAtLeast("--warmup", warmup, 0);
    program.requireAtLeast("--warmup-window", warmupWindow, 1);
    program.requireAtLeast("--repeat", repeat, 1);
    program.require(window == null || rate == null, "--window cannot be used with --rate");
    if (rate == null) {
      program.requireAtLeast("--window", window(), 1);
    } else {
      program.requireAtLeast("--rate", rate, 1);
    }
    if (peer == null) {
      program.require(
          !processes || transport() != TransportKind.memory,
          "--processes cannot be used with --transport memory");
    } else {
      program.require(transport == null, "--transport cannot be used with --peer");
      program.require(daCommittee == null, "--da-committee cannot be used with --peer");
      program.require(spinWait == 0, "--spin-wait cannot be used with --peer");
      program.require(!noCommitVotes, "--no-commit-votes cannot be used with --peer");
      program.require(dead == 0, "--dead cannot be used with --peer");
      program.requireRange("--payload with --peer", payload, 0, 65_536);
    }
    if (daCommittee != null) {
      program.requireRange("--da-committee", daCommittee, 1, nodes());
    }
    program.require(!withoutVid || daCommittee != null, "--without-vid requires --da-committee");
    program.requireRange("--spin-wait", spinWait, 0, NodeBuilder.LONGEST_SPIN_WAIT.toMillis());
    program.requireRange("--dead (a quorum must survive)", dead, 0, (nodes() - 1) / 3);
    program.require(dead == 0 || processes, "--dead requires --processes");
  }

  /** How many replicas. */
  int nodes() {
    if (nodes != null) {
      return nodes;
    }
    return peer == null ? 4 : 3;
  }

  /** What each replica is told. */
  ReplicaSettings replica() {
    return new ReplicaSettings(payload, withoutVid, Duration.ofMillis(spinWait), !noCommitVotes);
  }

  Genesis genesis() {
    Availability keepers =
        daCommittee == null ? Availability.ALL : Availability.committee(daCommittee);
    return Connection.genesis(nodes(), keepers);
  }

  /** Whether each replica is a process of its own. */
  boolean isSeparate() {
    return processes || peer != null;
  }

  /** Whether nothing is acknowledged that is not synced. */
  boolean isDurable() {
    return storage == StorageKind.durable;
  }

  TransportKind transport() {
    if (transport != null) {
      return transport;
    }
    return processes ? TransportKind.cdn : TransportKind.memory;
  }

  /** Begins the load that warms up. */
  void warm(Generator generator) {
    if (rate == null && window() < warmupWindow) {
      generator.closedLoop(warmupWindow);
    } else {
      load(generator);
    }
  }

  /** Begins the load asked for. */
  void load(Generator generator) {
    if (rate != null) {
      generator.openLoop(rate);
    } else {
      generator.closedLoop(window());
    }
  }

  /** Transactions in flight; 0 for an open loop. */
  int window() {
    if (rate != null) {
      return 0;
    }
    return window == null ? 1024 : window;
  }
}
