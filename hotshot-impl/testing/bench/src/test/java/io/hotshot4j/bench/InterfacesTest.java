package io.hotshot4j.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.bench.interfaces.Row;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class InterfacesTest {
  /** Each row checks its own results. */
  @Test
  @Tag("slow")
  void timesEveryInterfaceAtBothSizes() {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
            .anyMatch(directory -> Files.isExecutable(Path.of(directory, "npm"))),
        "npm is not on the PATH; install Node.js 26 or later");
    var run = Programs.run(new Interfaces(), "--members=2", "--size=10", "--seconds=0.001");

    assertEquals(0, run.exitCode(), run::errors);
    List<String> rows = run.lines().subList(2, run.lines().size());
    assertEquals(Row.values().length, rows.size());
    for (Row row : Row.values()) {
      String[] cells = rows.get(row.ordinal()).split(" ?\\| ?", -1);
      assertEquals(row.title, cells[1]);
      assertTrue(cells[5].matches("[\\d,.]+ / [\\d,.]+"), "elapsed times in " + List.of(cells));
    }
  }

  @Test
  void anUnknownRowIsRefusedWithTheListOfRows() {
    var run = Programs.run(new Interfaces(), "--rows=backup,unknown");

    assertEquals(2, run.exitCode());
    assertTrue(run.errors().contains("exit_proofs"), run::errors);
  }
}
