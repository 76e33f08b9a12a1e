package io.hotshot4j.examples.chaos.process;

import io.hotshot4j.examples.chaos.history.History;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Whether a network lives, as clients see it: one {@link Patient} for each member, on a thread of
 * its own. From one attack to the next it takes down what the sound members and the hit ones did.
 */
final class Pulse implements AutoCloseable {
  private static final long ROUND_MILLIS = 100;

  private final ProcessNetwork network;
  private final History history;
  private final Duration limit;
  private final Map<Integer, Patient> patients = new TreeMap<>();
  private final List<Thread> threads = new ArrayList<>();
  private final Set<Integer> hit = new TreeSet<>();
  private volatile boolean draining;
  private volatile boolean closed;

  /** Begins; {@code limit} is for the longest pause. */
  Pulse(ProcessNetwork network, History history, long seed, Duration limit) {
    this.network = network;
    this.history = history;
    this.limit = limit;
    for (int node : network.members()) {
      String name = "patient-" + Long.toHexString(seed & 0xffffff) + "-" + node;
      Patient patient =
          new Patient(
              network.api(node),
              () -> network.api(network.running().stream().findFirst().orElse(node)),
              () -> network.sequencer(node).pid(),
              System::nanoTime,
              history,
              name);
      patients.put(node, patient);
      Thread thread = new Thread(() -> run(patient, name), "chaos-" + name);
      thread.setDaemon(true);
      threads.add(thread);
    }
    threads.forEach(Thread::start);
    markDead();
  }

  /** Something is done to these members: until {@link #next} they need not be sound. */
  void hit(Collection<Integer> nodes) {
    hit.addAll(nodes);
  }

  /** What was seen since this was called last; whoever runs counts as sound from now on. */
  Vitals next() {
    // What they see now belongs to what comes to an end here.
    Map<Integer, Long> before = new TreeMap<>();
    network.running().forEach(node -> before.put(node, find(node).looks()));
    before.forEach(
        (node, looks) ->
            Eventually.until(
                "the client of node " + node + " polls", () -> find(node).looks() > looks + 1));
    List<Seen> all = patients.values().stream().map(Patient::take).toList();
    List<Seen> sound = all.stream().filter(seen -> !hit.contains(seen.node())).toList();
    boolean hasQuorum = sound.size() >= network.quorum();
    Vitals vitals =
        new Vitals(
            hasQuorum,
            longest(sound, Seen::pause),
            longest(sound, Seen::slowest),
            hasQuorum ? longest(sound, Seen::unready) : Duration.ZERO,
            longest(all, Seen::idle),
            all.stream().filter(seen -> hit.contains(seen.node())).toList(),
            limit);
    hit.forEach(node -> find(node).forgive());
    hit.clear();
    markDead();
    return vitals;
  }

  /** Submits nothing new; returns when everything is decided. */
  void drain() {
    draining = true;
    Eventually.ended(threads, "has all its transactions decided");
  }

  @Override
  public void close() {
    closed = true;
    threads.forEach(Thread::interrupt);
  }

  private void markDead() {
    hit.addAll(network.members());
    hit.removeAll(network.running());
  }

  private Patient find(int node) {
    return Objects.requireNonNull(patients.get(node));
  }

  private static Duration longest(List<Seen> seen, Function<Seen, Duration> what) {
    return seen.stream().map(what).max(Comparator.naturalOrder()).orElse(Duration.ZERO);
  }

  private void run(Patient patient, String name) {
    try {
      while (!closed && (patient.look(draining) || !draining)) {
        Eventually.pause(ROUND_MILLIS);
      }
    } catch (ScenarioException e) {
      // Interrupted by close.
    } catch (RuntimeException e) {
      // A defect of the client must not look like a quiet network.
      history.complain(name + " failed: " + e);
    }
  }
}
