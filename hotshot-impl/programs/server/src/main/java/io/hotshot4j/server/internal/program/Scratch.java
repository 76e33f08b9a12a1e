package io.hotshot4j.server.internal.program;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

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

  @Override
  public void close() throws IOException {
    MoreFiles.deleteRecursively(path, RecursiveDeleteOption.ALLOW_INSECURE);
  }
}
