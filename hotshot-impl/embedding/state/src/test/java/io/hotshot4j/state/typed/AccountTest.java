package io.hotshot4j.state.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.l1.internal.Recipients;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AccountTest {
  @Test
  void theRuleFollowsTheVectors() throws IOException {
    Json vectors =
        Json.parse(
            "the vectors", Files.readAllBytes(Path.of("../../../doc/spec/account-vectors.json")));
    Optional<Bytes> lightClient = Optional.of(vectors.field("lightClient").bytes());
    var rule = new Recipients(() -> lightClient, Optional.of(vectors.field("stakeTable").bytes()));
    for (Json each : vectors.field("accounts").items()) {
      String text = each.field("text").text();
      String answer;
      try {
        answer =
            rule.objectionToAccount(
                    Account.checked(text).bytes(),
                    Optional.of(vectors.field("bridge").bytes()),
                    Ed25519.verifier())
                .orElse("accepted");
        assertTrue(
            answer.matches("accepted|.*the (bridge|light client|stake table).*"),
            text + " needs no chain to be refused");
      } catch (IllegalArgumentException e) {
        answer = e.toString();
      }

      assertTrue(
          answer.contains(
              each.field("refusal").isNull() ? "accepted" : each.field("refusal").text()),
          text + ": " + answer);
    }
  }

  @Test
  void executionStillTakesWhatTheRuleRefuses() {
    for (String text : List.of("0x" + "00".repeat(20), "0x" + "00".repeat(12) + "ab".repeat(20))) {
      assertEquals(
          Account.parse(text), Codec.of(Account.class).decode(Bytes.ofUtf8('"' + text + '"')));
    }
  }
}
