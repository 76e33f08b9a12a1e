package io.hotshot4j.examples.l2adaptor.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.examples.l2adaptor.Wallet;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Exposure;
import io.hotshot4j.harness.Program;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.testkit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program is started before its sequencer. */
@Tag("slow")
class OutageAtStartTest {
  @TempDir private Path directory;

  @Test
  void itSaysWhyItWaitsAndThenServesOrNamesTheWrongNetwork() throws Exception {
    assumeTrue(Programs.present(), Programs.MISSING);
    int port = FreePorts.next();
    URI url = URI.create("http://127.0.0.1:" + port);
    try (Anvil l2 = Anvils.rollup(Wallet.CHAIN);
        MeshNode node = new MeshNode(directory.resolve("node"), false)) {
      Genesis genesis = Settlement.genesisWithoutL1(List.of(Seat.of(node.key)));
      Path file = Files.writeString(directory.resolve("genesis.json"), GenesisFile.format(genesis));
      try (Program adaptor = adaptor(port, genesis.hash(), node, l2);
          Program misled = adaptor(FreePorts.next(), Hash.ZERO, node, l2)) {
        adaptor.start();
        misled.start();
        adaptor.await("it waits", () -> readiness(url).matches("503 .*waiting for HotShot: .*"));
        JsonRpc wallet = new JsonRpc(url, Duration.ofSeconds(30));
        IOException refusal = assertThrows(IOException.class, () -> wallet.call("eth_chainId"));
        assertTrue(refusal.toString().contains("waiting for HotShot"), refusal::toString);

        node.found(file, List.of(node));
        adaptor.await("it is ready", () -> readiness(url).startsWith("200 "));
        assertEquals(Wallet.CHAIN, wallet.call("eth_chainId").counter());
        Exposure.requireLoopback(adaptor);
        assertEquals(1, misled.awaitEnd());
        assertTrue(misled.log().contains("check --sequencer-url and --genesis"), misled::tail);
      }
    }
  }

  private Program adaptor(int port, Hash genesis, MeshNode node, Anvil l2) {
    return new Program(
        "adaptor",
        directory.resolve(port + ".log"),
        List.of(
            Program.launchers().resolve("l2-adaptor").toString(),
            "--port=" + port,
            "--genesis=" + genesis,
            "--sequencer-url=" + node.api.url(),
            "--l2-provider=" + l2.url(),
            "--storage=" + directory.resolve("adaptor-" + port)));
  }

  /** Returns the status and the body, or the failure. */
  private static String readiness(URI adaptor) {
    try {
      var connection = (HttpURLConnection) adaptor.resolve("/readyz").toURL().openConnection();
      connection.setReadTimeout(30_000);
      int status = connection.getResponseCode();
      try (InputStream body =
          status == 200 ? connection.getInputStream() : connection.getErrorStream()) {
        return status + " " + new String(body.readAllBytes(), StandardCharsets.UTF_8);
      }
    } catch (IOException e) {
      return e.toString();
    }
  }
}
