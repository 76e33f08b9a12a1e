package io.hotshot4j.program.internal.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.server.internal.log.LogOutput;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class UncaughtTest {
  /** A program whose other thread would keep it alive. */
  static final class Broken {
    private Broken() {}

    public static void main(String[] arguments) throws InterruptedException {
      LogOutput.useDefaults();
      Programs.handleUncaught();
      new Thread(() -> new CompletableFuture<Boolean>().join()).start();
      failOn("harmless", new ExceptionInInitializerError("the application's own"));
      if (arguments[0].equals("main")) {
        throw new AssertionError("overwritten");
      }
      failOn("loader", new NoClassDefFoundError("overwritten"));
    }

    private static void failOn(String name, Error error) throws InterruptedException {
      Thread thread =
          new Thread(
              () -> {
                throw error;
              },
              name);
      thread.start();
      thread.join();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"main", "loader"})
  void aProgramEndsOnlyIfItHasLostItsMainThreadOrClasses(String thread, @TempDir Path directory)
      throws Exception {
    Path log = directory.resolve("log");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Broken.class.getName(),
                thread)
            .redirectError(log.toFile())
            .start();
    try {
      assertTrue(process.waitFor(60, TimeUnit.SECONDS));
      assertEquals(1, process.exitValue());
      String text = Files.readString(log, UTF_8);
      assertTrue(text.contains("thread harmless failed"), text);
      assertTrue(
          text.contains("thread " + thread + " failed") && text.contains("overwritten"), text);
    } finally {
      process.destroyForcibly();
    }
  }
}
