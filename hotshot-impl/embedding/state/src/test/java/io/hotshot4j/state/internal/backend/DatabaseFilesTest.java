package io.hotshot4j.state.internal.backend;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.state.Backend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisabledOnOs(OS.WINDOWS)
class DatabaseFilesTest {
  @ParameterizedTest
  @CsvSource({
    "jdbc:sqlite:DIR/state?journal_mode=WAL, state state-wal state-shm",
    "jdbc:h2:DIR/state;WRITE_DELAY=0, state.mv.db"
  })
  void onlyTheOwnerCanReadAnEmbeddedDatabase(String url, String files, @TempDir Path directory)
      throws IOException {
    try (StateBackend backend = Backend.jdbc(url.replace("DIR", directory.toString()))) {
      backend.head();
      for (String name : List.of(files.split(" "))) {
        var permissions = Files.getPosixFilePermissions(directory.resolve(name));
        assertEquals("rw-------", PosixFilePermissions.toString(permissions), name);
      }
    }
  }
}
