package io.hotshot4j.examples.sequencer.cli;

import static io.hotshot4j.examples.sequencer.members.SampleMembers.key;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.examples.sequencer.demo.NodeClient;
import io.hotshot4j.examples.sequencer.node.Sequencer;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Exposure;
import io.hotshot4j.harness.Founders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@DisabledOnOs(OS.WINDOWS)
class PrivateDirectoryTest {
  @Test
  void onlyTheOwnerCanReadANewDirectoryAndOneThatWasOpen(@TempDir Path temporary)
      throws IOException {
    Path home = Files.createDirectory(temporary.resolve("home"));
    KeyFiles.write(home.resolve("key.pem"), key(0), Optional.empty());
    Founders.home(home, key(0).publicKey());
    try (RichDirectory network = new RichDirectory(home)) {
      for (int run = 1; run <= 2; run++) {
        try (Sequencer node = network.start(home)) {
          NodeClient api = new NodeClient(node.port());
          Eventually.until(
              "readiness", () -> api.get("/readyz").filter(it -> it.status() == 200).isPresent());
          assertEquals(List.of(), Exposure.openFiles(home));
        }
        assertEquals(List.of(), Exposure.openFiles(home));
        Exposure.openToAll(home);
      }
    }
  }
}
