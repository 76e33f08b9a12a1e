package io.hotshot4j.examples.sequencer.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.program.internal.http.PageOrigins;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Web pages elsewhere may read if the operator says so, and never submit. */
class ReadingPagesTest {
  private static final String PAGE = "https://explorer.example";

  private static String allowed(HttpResponse<byte[]> response) {
    return response.headers().firstValue("Access-Control-Allow-Origin").orElse("");
  }

  private static HttpRequest.Builder from(ApiFixture api, String path, String origin) {
    return api.request(path).header("Origin", origin);
  }

  @Test
  void h10_namedPagesReadAndOthersDoNot() throws Exception {
    try (ApiFixture api = new ApiFixture(PageOrigins.parse(PAGE + ", http://localhost:3000"))) {
      HttpResponse<byte[]> answer = api.send(from(api, "/v0/availability/leaf/0", PAGE));
      assertEquals(PAGE, allowed(answer));
      assertTrue(String.join(",", answer.headers().allValues("Vary")).contains("Origin"));
      assertEquals(PAGE, allowed(api.send(from(api, "/v0/availability/leaf/99", PAGE))));
      assertEquals(
          "", allowed(api.send(from(api, "/v0/availability/leaf/0", "https://a.example"))));
      try (StreamClient stream = new StreamClient(api, "leaves/0", "Origin", PAGE);
          StreamClient other = new StreamClient(api, "leaves/0", "Origin", "https://a.example")) {
        assertEquals(0, stream.json().at("/leaf/height").intValue(0));
        assertTrue(other.end(4403).startsWith("foreign_page: "));
      }
    }
  }

  @Test
  void h10_noPageSubmits() throws Exception {
    try (ApiFixture api = new ApiFixture(PageOrigins.parse("*"))) {
      assertEquals("*", allowed(api.send(from(api, "/v0/node/block-height", PAGE))));
      // A cache may give this response to a page.
      assertEquals("*", allowed(api.send(api.request("/v0/availability/leaf/0"))));
      HttpResponse<byte[]> asked =
          api.send(
              from(api, "/v0/submit/submit", PAGE)
                  .header("Access-Control-Request-Method", "POST")
                  .method("OPTIONS", BodyPublishers.noBody()));
      assertEquals("", allowed(asked));
      HttpResponse<byte[]> sent =
          api.send(
              from(api, "/v0/submit/submit", PAGE)
                  .header("Content-Type", "text/plain")
                  .POST(BodyPublishers.ofString("{\"namespace\": 1, \"payload\": \"\"}")));
      api.error(403, "foreign_page", sent);
      assertEquals("", allowed(sent));
      assertEquals(0, api.node.submitted.size());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "explorer.example", "https://a.example/", "https://a b", "null,*x"})
  void whatIsNoOriginIsNamed(String text) {
    IllegalArgumentException refusal =
        assertThrows(IllegalArgumentException.class, () -> PageOrigins.parse(text));
    assertTrue(String.valueOf(refusal.getMessage()).endsWith("is not an origin"), text);
  }
}
