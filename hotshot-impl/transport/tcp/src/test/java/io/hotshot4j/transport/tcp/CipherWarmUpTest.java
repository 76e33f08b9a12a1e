package io.hotshot4j.transport.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The JDK's AES and GHASH instructions are reached from these two methods, once optimized. */
@Tag("slow")
class CipherWarmUpTest {
  @Test
  void aMeshWithoutTrafficHasItsCipherOptimized() throws Exception {
    assumeTrue(
        System.getProperty("java.vm.name").contains("OpenJDK"),
        "the host does not support HotSpot");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xbatch",
                "-XX:+PrintCompilation",
                "-cp",
                System.getProperty("java.class.path"),
                Host.class.getName())
            .redirectErrorStream(true)
            .start();
    CompletableFuture.delayedExecutor(2, TimeUnit.MINUTES).execute(process::destroyForcibly);
    Set<String> missing = new HashSet<>(Set.of("GCTR", "GHASH"));
    try (BufferedReader output = process.inputReader()) {
      for (String line; !missing.isEmpty() && (line = output.readLine()) != null; ) {
        missing.remove(line.replaceAll(".* 4 +com.sun.crypto.provider.(\\w+)::update .*", "$1"));
      }
    } finally {
      process.destroyForcibly().waitFor();
    }
    assertEquals(Set.of(), missing);
  }

  /** Keeps a mesh open until it is killed, or its parent ends. */
  static final class Host {
    private Host() {}

    public static void main(String[] arguments) throws IOException {
      try (Networks network = new Networks(1)) {
        network.mesh(0);
        var _ = System.in.read();
      }
    }
  }
}
