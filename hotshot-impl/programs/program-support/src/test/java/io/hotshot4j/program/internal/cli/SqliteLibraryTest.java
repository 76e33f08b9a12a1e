package io.hotshot4j.program.internal.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.program.internal.ProgramException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqliteLibraryTest {
  private static final String PROPERTY = "org.sqlite.tmpdir";

  private final Properties properties = new Properties();
  @TempDir Path state;

  @BeforeEach
  void setTemporaryDirectory() {
    properties.setProperty("java.io.tmpdir", "/temporary");
  }

  @Test
  void theStateDirectoryStandsInForANoexecTemporaryDirectory() throws IOException {
    SqliteLibrary.place(Optional.of(state), properties, _ -> true);
    assertNull(properties.getProperty(PROPERTY));
    Path stale = Files.createFile(Files.createDirectory(state.resolve(".native")).resolve("old"));
    SqliteLibrary.place(Optional.of(state), properties, path -> path.startsWith(state));
    assertEquals(state.resolve(".native").toString(), properties.getProperty(PROPERTY));
    assertFalse(Files.exists(stale));
  }

  @Test
  void withoutAUsableDirectoryTheCauseIsNamed() {
    assertRefused("/temporary", Optional.empty(), _ -> false);
    assertRefused(".native", Optional.of(state), _ -> false);
    properties.setProperty(PROPERTY, "/chosen");
    assertRefused("/chosen", Optional.of(state), path -> path.startsWith(state));
    assertFalse(SqliteLibrary.allowsExecution(state.resolve("missing")));
  }

  private void assertRefused(String place, Optional<Path> storage, Predicate<Path> isUsable) {
    String message =
        String.valueOf(
            assertThrows(
                    ProgramException.class,
                    () -> SqliteLibrary.place(storage, properties, isUsable))
                .getMessage());
    assertTrue(message.contains(place + " (mounted noexec") && message.contains(PROPERTY), message);
  }
}
