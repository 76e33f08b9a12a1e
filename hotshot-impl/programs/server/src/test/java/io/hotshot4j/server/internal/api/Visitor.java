package io.hotshot4j.server.internal.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.program.internal.http.WebServer;
import io.hotshot4j.state.request.Request;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A client of the API, which checks each JSON response against the OpenAPI file. */
record Visitor(int port) {
  static final String BINARY = "application/octet-stream";
  static final JsonNode DESCRIPTION =
      parse(Bytes.wrap(WebServer.resource(RollupApi.class, "openapi.json")).utf8());
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  HttpResponse<String> send(String method, String path, Bytes body, String... headers) {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .method(method, HttpRequest.BodyPublishers.ofByteArray(body.toByteArray()));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
        .orTimeout(60, TimeUnit.SECONDS)
        .join();
  }

  HttpResponse<String> fetch(String path, String... headers) {
    return send("GET", path, Bytes.EMPTY, headers);
  }

  JsonNode get(String path) {
    return checked(fetch(path));
  }

  JsonNode post(String path, String type, Bytes body) {
    return checked(send("POST", path, body, "Content-Type", type));
  }

  JsonNode execute(Request request) {
    return post("/v0/requests", BINARY, request.encoded());
  }

  double metric(String name) {
    return fetch("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
        .findFirst()
        .orElseThrow();
  }

  /** Sends exactly this text, and reads nothing yet. */
  Socket open(String text) throws IOException {
    Socket socket = new Socket();
    socket.setReceiveBufferSize(4096);
    socket.connect(new InetSocketAddress("127.0.0.1", port));
    socket.setSoTimeout(60_000);
    socket.getOutputStream().write(Bytes.ofUtf8(text).toByteArray());
    return socket;
  }

  /** Opens a stream over HTTP/1.0, which has no chunks. */
  BufferedReader events(String query, String headers) throws IOException {
    return lines(
        open("GET /v0/events" + query + " HTTP/1.0\r\nHost: localhost\r\n" + headers + "\r\n"));
  }

  static BufferedReader lines(Socket socket) throws IOException {
    return new BufferedReader(
        new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
  }

  /** Returns the rest of the next line with this start. */
  static String next(BufferedReader stream, String start) {
    return stream
        .lines()
        .limit(500)
        .filter(line -> line.startsWith(start))
        .findFirst()
        .orElseThrow()
        .substring(start.length());
  }

  static JsonNode message(BufferedReader stream) {
    return require("Message", parse(next(stream, "data: ")));
  }

  static JsonNode parse(String json) {
    return new ObjectMapper().readTree(json);
  }

  static void assertError(int status, String code, JsonNode error) {
    assertEquals(
        status + " " + code,
        error.path("status") + " " + error.path("code").asString(),
        error::toString);
  }

  static JsonNode require(String schema, JsonNode value) {
    assertTrue(
        fits(DESCRIPTION.at("/components/schemas").required(schema), value), value::toString);
    return value;
  }

  private static JsonNode checked(HttpResponse<String> response) {
    JsonNode body = parse(response.body());
    if (response.statusCode() != 200) {
      assertEquals(response.statusCode(), body.path("status").asInt());
      return require("Error", body);
    }
    String path = response.uri().getPath().replaceFirst("(tables|queries)/.*", "$1/{name}");
    JsonNode operation = DESCRIPTION.path("paths").path(path).iterator().next();
    assertTrue(
        fits(operation.requiredAt("/responses/200/content/application~1json/schema"), body),
        body::toString);
    return body;
  }

  private static boolean fits(JsonNode schema, JsonNode value) {
    if (schema.has("$ref")) {
      return fits(DESCRIPTION.requiredAt(schema.path("$ref").asString("").substring(1)), value);
    }
    if (schema.has("oneOf")) {
      return schema.path("oneOf").valueStream().filter(form -> fits(form, value)).count() == 1;
    }
    JsonNode fields = schema.path("properties");
    return switch (schema.path("type").asString("")) {
      case "object" ->
          value.isObject()
              && schema
                  .path("required")
                  .valueStream()
                  .allMatch(name -> value.has(name.asString("")))
              && (fields.isEmpty()
                  || value
                      .propertyStream()
                      .allMatch(it ->
                          fields.has(it.getKey())
                              && fits(fields.path(it.getKey()), it.getValue())));
      case "array" ->
          value.isArray() && value.valueStream().allMatch(item -> fits(schema.path("items"), item));
      case "string" ->
          value.isString() && value.asString("").matches(schema.path("pattern").asString("(?s).*"));
      case "integer" -> value.isInt();
      case "boolean" -> value.isBoolean();
      case "null" -> value.isNull();
      default -> schema.isEmpty();
    };
  }
}
