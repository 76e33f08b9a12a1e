package io.hotshot4j.examples.sequencer.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.harness.ProcessNetwork;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApiPortTest {
  @TempDir Path storage;

  @Test
  void thePreviousPortIsUsedOnlyIfItIsFree() throws IOException {
    assertEquals(0, ApiPort.previous(storage, "127.0.0.1"));
    int port = ProcessNetwork.freePort();
    try (ServerSocket taken = new ServerSocket(port)) {
      ApiPort.store(storage, taken.getLocalPort());
      assertEquals(0, ApiPort.previous(storage, "127.0.0.1"));
    }
    assertEquals(port, ApiPort.previous(storage, "127.0.0.1"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "x", "-1", "65536"})
  void aDamagedFileIsIgnored(String content) throws IOException {
    Files.writeString(storage.resolve(ApiPort.FILE), content);
    assertEquals(0, ApiPort.previous(storage, "127.0.0.1"));
  }
}
