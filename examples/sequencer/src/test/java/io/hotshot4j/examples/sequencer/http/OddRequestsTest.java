package io.hotshot4j.examples.sequencer.http;

import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Holds the API to the table of odd requests, {@code odd-requests.txt}. */
class OddRequestsTest {
  /** Method and target, headers in brackets, body; then the answer. */
  private static final Pattern LINE =
      Pattern.compile("(\\S+ \\S+)(?: \\[([^]]*)])?(?: (.*?))? *\\| *(\\d+.*)");

  private static final int FEWEST = 60;

  /** What the table says, with the answers of a server. */
  private static String answered(String table) throws IOException {
    try (ApiFixture api = new ApiFixture()) {
      api.decide(api.chain.next(transaction(1, "a")));
      api.decide(api.chain.next(transaction(2, "b")));
      StringBuilder answers = new StringBuilder();
      for (String line : table.split("\n")) {
        Matcher request = LINE.matcher(line);
        answers.append(
            request.matches() ? line.substring(0, request.start(4)) + answer(api, request) : line);
        answers.append('\n');
      }
      return answers.toString();
    }
  }

  private static String answer(ApiFixture api, Matcher request) throws IOException {
    String body = Objects.requireNonNullElse(request.group(3), "");
    StringBuilder text =
        new StringBuilder(request.group(1)).append(" HTTP/1.1\r\nHost: localhost\r\n");
    if (request.group(2) != null) {
      text.append(request.group(2).replace("; ", "\r\n")).append("\r\n");
    }
    if (request.group(1).startsWith("P")) {
      text.append("Content-Length: ").append(body.length()).append("\r\n");
    }
    try (RawClient client = new RawClient(api.port())) {
      client.send(text + "Connection: close\r\n\r\n" + body);
      String head = client.head();
      String status = head.substring(9, 12);
      return head.contains("application/json") && status.charAt(0) >= '4'
          ? status + " " + code(client.rest())
          : status;
    }
  }

  private static String code(String json) throws IOException {
    JsonNode error = new ObjectMapper().readTree(json);
    assertTrue(error.path("message").asString("").length() > 10, json);
    return error.path("code").asString("");
  }

  private static String table() throws IOException {
    try (InputStream in = OddRequestsTest.class.getResourceAsStream("/odd-requests.txt")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  @Tag("slow")
  void eachGetsWhatTheTableSays() throws IOException {
    String table = table();
    assertTrue(table.lines().filter(line -> LINE.matcher(line).matches()).count() >= FEWEST);
    assertEquals(List.of(table.split("\n")), List.of(answered(table).split("\n")));
  }
}
