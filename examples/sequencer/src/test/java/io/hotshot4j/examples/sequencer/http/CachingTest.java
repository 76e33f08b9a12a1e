package io.hotshot4j.examples.sequencer.http;

import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The headers that a caching proxy goes by, and the choice between JSON and binary. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CachingTest {
  private static final String BINARY = "application/octet-stream";
  private static final String JSON = "application/json";

  private final ApiFixture api = new ApiFixture();

  @BeforeAll
  void decide() {
    api.decide(api.chain.next(transaction(1, "a".repeat(100_000))));
  }

  @AfterAll
  void close() {
    api.close();
  }

  private void requireCacheControl(String expected, String path) throws Exception {
    for (String method : List.of("GET", "HEAD")) {
      HttpRequest.Builder request = api.request(path).method(method, BodyPublishers.noBody());
      assertEquals(
          List.of(expected),
          api.send(request).headers().allValues("Cache-Control"),
          method + " " + path);
    }
  }

  @Test
  void decidedDataIsCachedForLessTimeThanARecoveryTakes() throws Exception {
    for (String path : List.of("leaf/1", "header/0/2", "block/1", "payload/1", "transaction/1/0")) {
      requireCacheControl("public, max-age=60", "/v0/availability/" + path);
    }
  }

  @Test
  void nothingElseIsStored() throws Exception {
    String payload =
        api.get("/v0/availability/header/1").path("payload_commitment").stringValue(null);
    for (String path :
        List.of(
            "/v0/availability/leaf/2",
            "/v0/availability/leaf/x",
            "/v0/availability/block/0/3",
            "/v0/availability/block/1/9/namespace/1",
            "/v0/availability/block/2/9/namespace/1?wait=1",
            "/v0/availability/payload/hash/" + payload,
            "/v0/availability/block/payload-hash/" + payload,
            "/v0/availability/stream/leaves/0",
            "/v0/submit/status/" + payload,
            "/v0/submit/submit",
            "/v1/node/block-height",
            "/readyz",
            "/metrics",
            "/",
            "/unknown")) {
      requireCacheControl("no-store", path);
    }
  }

  @Test
  void overHttp10ALargeBlockHasALengthAndStaysCacheable() throws Exception {
    String path = "/v0/availability/block/1";
    for (String type : List.of(JSON, BINARY)) {
      byte[] expected = api.send(api.request(path).header("Accept", type)).body();
      for (String coding : List.of("gzip", "gzip;q=0")) {
        try (RawClient proxy = new RawClient(api.port())) {
          proxy.send("GET " + path + " HTTP/1.0\r\nHost: localhost\r\nAccept: " + type + "\r\n");
          String head = proxy.send("Accept-Encoding: " + coding + "\r\n\r\n").head();
          byte[] body = proxy.restBytes();
          assertTrue(head.contains("Content-Length: " + body.length + "\n"), head);
          assertTrue(head.contains(DecidedDataCaching.HEADER), head);
          assertEquals(coding.equals("gzip"), head.contains("Content-Encoding: gzip"), head);
          if (coding.equals("gzip")) {
            body = new GZIPInputStream(new ByteArrayInputStream(body)).readAllBytes();
          }
          assertArrayEquals(expected, body);
        }
      }
    }
  }

  /** An ampersand separates the lines of the header. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | application/octet-stream
          true  | Application/Octet-Stream; Q=0.1
          true  | application/octet-stream, */*
          true  | application/json, application/octet-stream
          true  | application/json;q=0.5, application/*
          true  | application/json;q=0, */*;q=0.1
          true  | text/html & application/octet-stream
          false | */*
          false | text/html
          false | application/octet-stream;q=0
          false | application/octet-stream ; q=0.000, */*
          false | application/octet-stream;q=0.5, application/json;charset=utf-8
          false | application/octet-stream;q=0.5, */*
          false | application/octet-stream-x
          false | text/plain;note="a,application/octet-stream"
          false | application/octet-stream;q=x
          false | ;q=,;;=, "
          false | a;q = 1, ;q
          """)
  void acceptSelectsTheFormat(boolean binary, String accept) throws Exception {
    HttpRequest.Builder request = api.request("/v0/availability/leaf/1");
    List.of(accept.split(" & ")).forEach(line -> request.header("Accept", line));
    var response = api.send(request);
    assertEquals(200, response.statusCode());
    assertEquals(List.of(binary ? BINARY : JSON), response.headers().allValues("Content-Type"));
  }
}
