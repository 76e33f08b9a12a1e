package io.hotshot4j.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeEvent;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.micrometer.HotShotMeters;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateRules;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.transport.memory.MemoryNetwork;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node that binds its metrics as the embedding book says has all that the alerts read. */
@Timeout(60)
class EmbeddedMetricsTest {
  private static final Path ALERTS = Path.of("../../../examples/monitoring/alerts.yml");
  private static final Pattern METRIC = Pattern.compile("\\bhotshot_[a-z0-9_]+");

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  @TempDir private Path home;

  private record Numbers(int machineVersion) implements StateMachine<Long> {
    @Override
    public Outcome<Long> execute(Store state, Transaction transaction, BlockInfo block) {
      long number = Long.parseLong(transaction.utf8());
      return number < 0 ? Outcome.never("negative") : Outcome.done(number);
    }
  }

  /** Starts a node whose network begins with version 1 of the machine, and binds its state. */
  private ReplicatedState<Long> start(int version, PublicKey... others) {
    List<PublicKey> keys =
        Stream.concat(Stream.of(NodeHome.of(home).publicKey()), Stream.of(others)).toList();
    ReplicatedState<Long> node =
        ReplicatedState.builder(new Numbers(version), Backend.memory())
            .home(home)
            .genesis(StateRules.newest(Genesis.of(Committee.ofEqualStake(keys)), new Numbers(1)))
            .transport(run -> MemoryNetwork.create().endpoint(run.id()))
            .start();
    HotShotMeters.ofState(node::metrics).bindTo(registry);
    return node;
  }

  private static Set<String> names(String text) {
    return METRIC
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private double gauge(String name) {
    return registry.get("hotshot." + name).gauge().value();
  }

  @Test
  void everyAlertWithoutEthereumFindsItsMetrics() throws IOException {
    Set<String> missing = names(Files.readString(ALERTS));
    missing.removeIf(name -> name.matches("hotshot_(l1|settlement|adaptor)_.*"));
    assertTrue(missing.contains("hotshot_disk_free_bytes"), missing::toString);
    PublicKey absent = Ed25519.insecureKeyPair(1).publicKey();
    try (var node = start(2, absent)) {
      // snippet:meters
      HotShotMeters.following(node::engine).bindTo(registry);
      // end:meters
      // Two counters appear only with their first event.
      HotShotMeters events = new HotShotMeters(Optional::empty);
      events.bindTo(registry);
      events.onNext(new NodeEvent.ViewEntered(1, new View(1), absent, "qc"));
      events.onNext(new NodeEvent.ViewTimedOut(2, new View(1)));
      events.onNext(new NodeEvent.Equivocation(3, absent, new View(1), "two votes"));

      missing.removeAll(names(registry.scrape()));
      assertEquals(Set.of(), missing);
      assertEquals((double) Files.getFileStore(home).getTotalSpace(), gauge("disk.total.bytes"));
      assertTrue(gauge("disk.free.bytes") > 0);
      assertEquals(1, gauge("state.machine.version"));
      assertEquals(1, gauge("state.upgrade.pending"));
    }
  }

  @Test
  void callsAreCountedByOutcome() {
    try (var node = start(1)) {
      for (String call : List.of("1", "2", "3", "-1", "-2", "x")) {
        node.execute(Transaction.ofUtf8(call)).handle((_, _) -> true).join();
      }
      assertEquals(
          List.of(3.0, 2.0, 1.0),
          Stream.of("done", "refused", "threw")
              .map(it -> registry.get("hotshot.state.calls").tag("outcome", it))
              .map(it -> it.functionCounter().count())
              .toList());
      assertEquals(0, gauge("state.upgrade.pending"));
    }
  }
}
