package io.hotshot4j.chaos.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.chaos.history.Transactions;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.NodeApi;
import io.hotshot4j.harness.ProcessNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * What many readers of streams at one node cost its network, which is offered half of what it can
 * decide: {@code -Dstreams.readers=200}. One in twenty does not read. Windows with and without
 * readers take turns.
 */
@Timeout(1800)
@Tag("full")
class StreamReadersTest {
  private static final int READERS = Integer.getInteger("streams.readers", 0);
  private static final int IDLE = READERS / 20;
  private static final int PAIRS = Integer.getInteger("streams.windows", 5);
  private static final Duration WARM_UP = Duration.ofSeconds(40);
  private static final Duration WINDOW = Duration.ofSeconds(20);
  private static final long SEED = 7;

  private ProcessNetwork network;

  /**
   * What was measured in a window.
   *
   * @param decided transactions a second
   * @param cpu seconds of processor time that the network took for a second
   */
  private record Window(double decided, double cpu) {
    @Override
    public String toString() {
      return "%.0f tx/s with %.2f processors".formatted(decided, cpu);
    }
  }

  /** Compiled as well as an operator's, unlike other networks here. */
  @BeforeEach
  void begin(@TempDir Path directory) {
    network = Launch.quickNetwork(directory, 4);
    network.start(Map.of("HOTSHOT4J_JAVA_OPTS", ""));
  }

  @AfterEach
  void end() {
    network.close();
  }

  /** A benchmark, which needs an idle machine. */
  @Test
  @EnabledIfSystemProperty(named = "streams.readers", matches = "\\d+")
  void readersDoNotSlowDownTheNetwork() throws Exception {
    try (Offered load = new Offered(network)) {
      measure(WARM_UP);
      Window full = measure(WINDOW);
      System.out.println("saturated: " + full);
      load.rate(full.decided() / 2);
      measure(Duration.ofSeconds(5));
      List<Integer> one = List.of(network.api(1).port());
      long from = network.api(1).height().orElseThrow();
      List<Window> without = new ArrayList<>();
      List<Window> with = new ArrayList<>();
      try (StreamReaders readers = new StreamReaders(one, READERS - IDLE, from, 1000, SEED)) {
        for (int i = 0; i < PAIRS; i++) {
          readers.pause();
          without.add(measure(WINDOW));
          System.out.println("without readers: " + without.get(i));
          List<IdleReader> idle = new ArrayList<>();
          for (int j = 0; j < IDLE; j++) {
            // From the beginning: the system takes some megabytes for somebody who does not read.
            idle.add(new IdleReader(one.getFirst(), 0));
          }
          readers.resume();
          with.add(measure(WINDOW));
          System.out.println("with " + READERS + ":    " + with.get(i));
          for (IdleReader reader : idle) {
            reader.close();
          }
        }
        long height = network.api(1).height().orElseThrow();
        Eventually.until("all have read " + height, () -> readers.height() >= height);
        System.out.println(
            "%d heights for each of %d readers, who connected %d times"
                .formatted(height - from + 1, READERS - IDLE, readers.connections()));
        assertEquals(List.of(), readers.complaints());
      }
      double ratio = median(with) / median(without);
      System.out.println("with readers / without, medians: %.3f".formatted(ratio));
      assertTrue(ratio >= 0.9, "ratio " + ratio);
    }
  }

  @Test
  void aStalledReaderIsDisconnectedWithAReason() throws Exception {
    // One to a block, so that each message is short; together more than the system takes.
    for (byte i = 0; i < 64; i++) {
      byte[] payload = new byte[100_000];
      payload[0] = i;
      String hash = Transactions.hash(1, payload);
      network.api(1).submit(1, payload);
      Eventually.until(
          "filler " + i + " is decided",
          () -> network.api(1).transaction(hash).filter(NodeApi.Answer::isOk).isPresent());
    }
    IdleReader idle = new IdleReader(network.api(1).port(), 0);
    String end = CompletableFuture.supplyAsync(idle::end, IdleReader.TOO_LATE).join();
    assertTrue(end.startsWith("4408 too_slow: "), end);
  }

  private Window measure(Duration time) {
    long begin = System.nanoTime();
    long decided = decided();
    double cpu = cpu();
    Eventually.pauseUntil(begin + time.toNanos());
    long now = decided();
    double seconds = (System.nanoTime() - begin) / 1e9;
    return new Window((now - decided) / seconds, (cpu() - cpu) / seconds);
  }

  /** At the node that the readers are at. */
  private long decided() {
    return Eventually.value(
            "node 1 counts transactions", () -> network.api(1).get("/v0/node/transactions/count"))
        .body()
        .longValue();
  }

  private double cpu() {
    return Stream.concat(
            Stream.of(network.cdn()), network.members().stream().map(network::sequencer))
        .flatMap(program -> program.pid().stream().boxed())
        .flatMap(pid -> ProcessHandle.of(pid).stream())
        .flatMap(process -> process.info().totalCpuDuration().stream())
        .mapToDouble(spent -> spent.toMillis() / 1e3)
        .sum();
  }

  private static double median(List<Window> windows) {
    double[] all = windows.stream().mapToDouble(Window::decided).toArray();
    Arrays.sort(all);
    return all[all.length / 2];
  }
}
