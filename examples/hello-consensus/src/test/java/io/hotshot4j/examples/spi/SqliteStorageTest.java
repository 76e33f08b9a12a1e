package io.hotshot4j.examples.spi;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.testkit.ConsensusStorageTck;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

class SqliteStorageTest extends ConsensusStorageTck {
  @TempDir private Path directory = Path.of(".");

  @Override
  protected ConsensusStorage open() {
    return new SqliteStorage(directory.resolve("consensus.db"));
  }
}
