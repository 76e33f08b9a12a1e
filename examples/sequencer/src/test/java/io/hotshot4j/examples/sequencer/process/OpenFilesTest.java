package io.hotshot4j.examples.sequencer.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Clients leave a sequencer the descriptors that its storage needs. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class OpenFilesTest {
  private static final int LIMIT = 1_024;

  @Test
  void idleClientsGetOnlyAShareOfTheLimit(@TempDir Path directory) throws IOException {
    int port = ProcessNetwork.freePort();
    List<String> command =
        List.of(
            "sh",
            "-c",
            "ulimit -n " + LIMIT + " && exec \"$@\"",
            "sh",
            Program.launchers().resolve("sequencer").toString(),
            "--cdn-url=tcp://127.0.0.1:" + ProcessNetwork.freePort(),
            "--storage=" + directory.resolve("state"),
            "--host=127.0.0.1",
            "--port=" + port);
    List<Socket> clients = new ArrayList<>();
    try (var node = new Program("sequencer", directory.resolve("log"), command)) {
      node.start();
      node.awaitLog("the limit of 1024 open files");
      node.awaitLog("waiting for the CDN server");
      long most = 0;
      while (clients.size() < LIMIT + 100) {
        clients.add(new Socket("127.0.0.1", port));
        most = Math.max(most, clients.size() % 100 == 0 ? node.openFiles() : 0);
      }
      assertTrue(most < LIMIT * 2 / 3, most + " files were open");
      Socket oldest = clients.getFirst();
      oldest.setSoTimeout((int) Eventually.LIMIT.toMillis());
      assertTrue(new String(oldest.getInputStream().readNBytes(12), UTF_8).endsWith("429"));
    } finally {
      for (Socket client : clients) {
        client.close();
      }
    }
  }
}
