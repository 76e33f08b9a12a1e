package io.hotshot4j.examples.sequencer.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Keeps a server in the middle of reading one of its watched files, by making that a pipe. */
final class StalledFile implements AutoCloseable {
  private final Path file;
  private final byte[] content;
  private final OutputStream pipe;

  StalledFile(ApiFixture api, Path file) throws IOException, InterruptedException {
    this.file = file;
    this.content = Files.readAllBytes(file);
    Path made = file.resolveSibling("pipe");
    assertEquals(0, new ProcessBuilder("mkfifo", made.toString()).start().waitFor());
    Files.move(made, file, StandardCopyOption.ATOMIC_MOVE);
    new Thread(api::lookAtFiles).start();
    // Returns once the server has opened it.
    this.pipe = Files.newOutputStream(file);
  }

  @Override
  public void close() throws IOException {
    Path restored = Files.write(file.resolveSibling("restored"), content);
    Files.move(restored, file, StandardCopyOption.ATOMIC_MOVE);
    try (pipe) {
      pipe.write(content);
    }
  }
}
