package io.hotshot4j.server.internal.program;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.SqliteLibrary;
import io.hotshot4j.state.Backend;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A temporary directory, which is deleted when it is closed. */
record Scratch(Path path) implements AutoCloseable {
  static Scratch create() {
    try {
      return new Scratch(Files.createTempDirectory("rollup"));
    } catch (IOException e) {
      throw new ProgramException(
          "cannot create a temporary directory: " + FailureText.describe(e), e);
    }
  }

  /** Returns an empty backend in this directory, for a state that need not survive a crash. */
  StateBackend database() {
    SqliteLibrary.place(Optional.empty());
    return Backend.jdbc("jdbc:sqlite:" + path.resolve("state.db").toUri() + "?synchronous=OFF");
  }

  @Override
  public void close() throws IOException {
    MoreFiles.deleteRecursively(path, RecursiveDeleteOption.ALLOW_INSECURE);
  }
}
