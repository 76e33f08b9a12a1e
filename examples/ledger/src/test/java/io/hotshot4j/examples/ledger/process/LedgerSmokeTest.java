package io.hotshot4j.examples.ledger.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.harness.Exposure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LedgerSmokeTest {
  @Test
  void servesItsRoutes(@TempDir Path directory) throws IOException {
    try (LedgerProcess node = LedgerProcess.create(directory, 1, 1).getFirst()) {
      node.start(List.of());
      node.awaitReady();
      assertEquals("{\"result\":7}", node.post("/transfers?from=bank&to=a&amount=7").body());
      assertEquals(400, node.post("/transfers?from=bank&amount=7").status());
      assertEquals(422, node.post("/transfers?from=bank&to=a&amount=-7").status());
      assertEquals(400, node.get("/balance").status());
      assertEquals("0", node.balance("x".repeat(300)).body());
      String refusal = node.post("/transfers?from=a&to=b&amount=8").body();
      assertTrue(refusal.contains("insufficient funds"), refusal);

      String members = "/members?keys=" + node.key;
      assertEquals(400, node.post(members).status());
      assertEquals(403, node.post(members, "Token", "wrong").status());
      for (String suffix : List.of(",", ",zz", ",abcd", "," + node.key, "+" + node.key)) {
        assertEquals(422, node.post(members + suffix, "Token", LedgerProcess.TOKEN).status());
      }
      assertEquals("{\"result\":true}", node.post(members, "Token", LedgerProcess.TOKEN).body());
      assertEquals("READY", node.health().path("reason").asString());
      assertTrue(node.get("/actuator/prometheus").body().contains("hotshot_ready 1"));
      assertFalse(node.log().contains(LedgerProcess.TOKEN));
      assertEquals("7", node.balance("a").body());

      node.requireLoopback();
      assertEquals("HTTP/1.1 200", node.statusFor("localhost"));
      assertEquals("HTTP/1.1 403", node.statusFor("localhost.page.example"));
      node.kill();
      assertEquals(List.of(), Exposure.openFiles(node.home));
    }
  }
}
