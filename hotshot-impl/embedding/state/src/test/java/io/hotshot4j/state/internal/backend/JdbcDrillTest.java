package io.hotshot4j.state.internal.backend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.storage.StateBackend.Range;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.query.PostgresServer;
import io.hotshot4j.state.Backend;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Drills with a writer in its own process. {@code -Dstate.databases=h2,sqlite} selects databases.
 */
@Timeout(900)
@Tag("full")
class JdbcDrillTest {
  private static final int RECORDS = 300;

  @TempDir private Path directory = Path.of(".");

  static Stream<String> databases() {
    return Stream.of(System.getProperty("state.databases", "h2,sqlite,postgresql").split(","));
  }

  private String url(String database) {
    return database.equals("postgresql")
        ? PostgresServer.shared().schema("drill_" + UUID.randomUUID().toString().replace("-", ""))
        : "jdbc:"
            + database
            + ":"
            + directory.resolve("state")
            + (database.equals("h2") ? ";WRITE_DELAY=0" : "");
  }

  private static Process start(String url, String task) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    return new ProcessBuilder(
            java,
            "-Xmx256m",
            "-XX:+UseG1GC",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            JdbcDrillTest.class.getName(),
            url,
            task)
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
  }

  @ParameterizedTest
  @MethodSource("databases")
  void holdsAndRemovesAGibibyte(String database) throws Exception {
    assertEquals(0, start(url(database), "fill").waitFor());
  }

  @ParameterizedTest
  @MethodSource("databases")
  void aKillLeavesWholeUpdates(String database) throws Exception {
    String url = url(database);
    for (int kill = 0; kill < Integer.getInteger("state.kills", 8); kill++) {
      Process writer = start(url, "churn");
      BufferedReader lines = writer.inputReader();
      long first = Long.parseLong(lines.readLine());
      assertFalse(writer.waitFor(600 + 97 * kill % 700, TimeUnit.MILLISECONDS));
      writer.toHandle().destroyForcibly();
      long confirmed = lines.lines().mapToLong(Long::parseLong).max().orElse(first);
      writer.waitFor();
      try (StateBackend backend = Backend.jdbc(url)) {
        long stored = backend.head().map(Bytes::toLong).orElse(0L);
        System.out.printf("%s: confirmed %d, stored %d%n", database, confirmed, stored);
        assertTrue(stored >= confirmed, "a confirmed update is lost");
        Map<Long, Bytes> found = new HashMap<>();
        for (long id = (stored - 2) * RECORDS; id < (stored + 3) * RECORDS; id += 30) {
          found.putAll(backend.read(LongStream.range(id, id + 30).boxed().toList()));
        }
        assertTrue(
            found.equals(stored == 0 ? Map.of() : churned(stored)), found.size() + " records");
      }
    }
  }

  /** Runs the writer. */
  public static void main(String[] arguments) throws IOException {
    try (StateBackend backend = Backend.jdbc(arguments[0])) {
      long number = backend.head().map(Bytes::toLong).orElse(0L);
      if (arguments[1].equals("fill")) {
        // A documented limit: H2 needs more heap to remove many records of 1 MiB.
        fill(backend, arguments[0].startsWith("jdbc:h2:") ? 64 << 10 : 1 << 20);
        return;
      }
      while (!System.out.checkError()) {
        number++;
        backend.write(
            Updates.of(
                number, churned(number), new Range((number - 1) * RECORDS, number * RECORDS - 1)));
        System.out.println(number);
      }
    }
  }

  private static void fill(StateBackend backend, int largest) throws IOException {
    long start = System.nanoTime();
    for (long number = 1; number <= 256; number++) {
      backend.write(Updates.of(number, filled(number, largest)));
    }
    long written = System.nanoTime();
    for (long number = 1; number <= 256; number++) {
      for (Map.Entry<Long, Bytes> record : filled(number, largest).entrySet()) {
        assertEquals(
            record.getValue(), backend.read(List.of(record.getKey())).get(record.getKey()));
      }
    }
    long read = System.nanoTime();
    backend.write(Updates.of(257, Map.of(), new Range(0, Long.MAX_VALUE)));
    for (long number = 1; number <= 256; number++) {
      assertEquals(Map.of(), backend.read(List.of(number * RECORDS)));
    }
    System.err.printf(
        "%s: write %.1f s, read %.1f s, remove %.1f s%n",
        backend, (written - start) / 1e9, (read - written) / 1e9, (System.nanoTime() - read) / 1e9);
  }

  /** Returns 4 MiB, in records of 16 KiB at first and of the largest size later. */
  private static Map<Long, Bytes> filled(long number, int largest) {
    return number <= 128
        ? records(number, 256, 16 << 10)
        : records(number, (4 << 20) / largest, largest);
  }

  private static Map<Long, Bytes> churned(long number) {
    return records(number, RECORDS, 500);
  }

  private static Map<Long, Bytes> records(long number, int count, int length) {
    SplittableRandom random = new SplittableRandom(number);
    Map<Long, Bytes> records = new TreeMap<>();
    for (int i = 0; i < count; i++) {
      byte[] bytes = new byte[length];
      random.nextBytes(bytes);
      records.put(number * RECORDS + i, Bytes.wrap(bytes));
    }
    return records;
  }
}
