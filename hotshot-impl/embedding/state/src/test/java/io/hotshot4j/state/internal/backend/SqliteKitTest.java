package io.hotshot4j.state.internal.backend;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.state.Backend;
import io.hotshot4j.testkit.StateBackendTck;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

class SqliteKitTest extends StateBackendTck {
  @TempDir private Path directory = Path.of(".");

  @Override
  protected StateBackend open() {
    return Backend.jdbc("jdbc:sqlite:" + directory.resolve("state.db"));
  }
}
