package io.hotshot4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FreePortsTest {
  /** Of so many random ports, some would be equal in all but 1 of 30,000 runs. */
  private static final int COUNT = 500;

  /** Prints ports. */
  public static void main(String[] arguments) {
    take().forEach(System.out::println);
  }

  private static List<Integer> take() {
    return IntStream.range(0, COUNT).parallel().mapToObj(_ -> FreePorts.next()).toList();
  }

  @Test
  void returnsNoPortTwiceAcrossThreadsAndJvms() throws IOException {
    Process other =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"),
                "-cp",
                "target/classes" + File.pathSeparator + "target/test-classes",
                FreePortsTest.class.getName())
            .redirectErrorStream(true)
            .start();
    List<Integer> ports = new ArrayList<>(take());
    other.inputReader().lines().map(Integer::valueOf).forEach(ports::add);
    assertEquals(2 * COUNT, Set.copyOf(ports).size());
  }

  @Test
  void worksWithoutItsCounter(@TempDir Path directory) {
    int port = FreePorts.next(directory.resolve("missing/counter"), 19_000, 19_999);
    assertTrue(port >= 19_000 && port <= 19_999, "" + port);
  }

  @Test
  void returnsNoPortThatIsInUse(@TempDir Path directory) throws IOException {
    try (ServerSocket taken = new ServerSocket(0)) {
      int port = taken.getLocalPort();
      assertThrows(
          UncheckedIOException.class, () -> FreePorts.next(directory.resolve("c"), port, port));
    }
  }

  @Test
  void rejectsAnInvalidRange() {
    assertThrows(IllegalArgumentException.class, () -> FreePorts.next(0, 10));
    assertThrows(IllegalArgumentException.class, () -> FreePorts.next(20_001, 20_000));
    assertThrows(IllegalArgumentException.class, () -> FreePorts.next(65_000, 65_536));
  }
}
