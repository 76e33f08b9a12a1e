package io.hotshot4j.examples.sequencer.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.examples.sequencer.Guides;
import io.hotshot4j.harness.GuideCommands;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The requests in the README and the guides, sent to a real server on this machine. */
class GuideRequestsTest {
  private static final String ORIGIN = "^(https?://)?[\\w.]+(:\\d+)?(?=/v0/)";

  private final ApiFixture api = new ApiFixture();
  private final String address = "127.0.0.1:" + api.port();

  @TempDir Path directory;

  @BeforeEach
  void decide() {
    for (int height = 1; height <= 7; height++) {
      api.decide(api.chain.next());
    }
  }

  @AfterEach
  void close() {
    api.close();
  }

  @Test
  @Tag("slow")
  void curlGetsItsAnswers() throws Exception {
    for (List<String> call : GuideCommands.of("curl")) {
      // Whatever host a guide names, the connection goes to the server of this test.
      List<String> arguments =
          new ArrayList<>(
              List.of("-q", "--fail", "--noproxy", "*", "--connect-to", "::" + address));
      // The guides' nodes listen on all interfaces, but this one answers only as localhost.
      arguments.addAll(List.of("-H", "Host: localhost"));
      call.forEach(word -> arguments.add(word.replaceFirst(ORIGIN, "http://" + address)));
      Guides.run(directory, "curl", arguments);
    }
  }

  @Test
  void theErrorIsARealOne() throws Exception {
    JsonNode shown = new ObjectMapper().readTree(Guides.block("reference/http-api.md", "json"));
    String message =
        api.error(
            shown.path("status").asInt(),
            shown.path("code").asString(""),
            api.send(api.request("/v0/availability/leaf/9")));
    assertTrue(
        message.startsWith(shown.required("message").asString("").replace("...", "")), message);
  }

  @Test
  @Tag("slow")
  void theScriptPrintsHeights() throws Exception {
    Files.writeString(
        directory.resolve("stream.js"),
        Guides.block("reference/http-api.md", "js").replaceAll("wss?://[^/]+", "ws://" + address)
            + "let seen = 0; stream.addEventListener('message', () => ++seen < 3 || process.exit());");
    assertEquals("0\n1\n2\n", Guides.run(directory, "node", List.of("stream.js")));
  }
}
