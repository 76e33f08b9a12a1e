package io.hotshot4j.engine.internal.rpc;

import static io.hotshot4j.engine.Expect.assertContains;
import static io.hotshot4j.engine.Expect.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.engine.scripted.Answer;
import io.hotshot4j.engine.scripted.Hook;
import io.hotshot4j.engine.scripted.ScriptedClient;
import io.hotshot4j.support.internal.http.Http;
import io.hotshot4j.support.internal.http.JsonRpc;
import io.hotshot4j.support.internal.http.RpcException;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class JsonRpcTest {
  private final ScriptedClient client = ScriptedClient.start();
  private final Http http = new Http();

  @AfterEach
  void close() {
    http.close();
    client.close();
  }

  private Json call(URI url, Duration timeout) throws JsonException {
    return new JsonRpc(http, url, Optional.empty(), timeout).call("eth_chainId");
  }

  private Json call() throws JsonException {
    return call(client.ethUrl(), Duration.ofMinutes(1));
  }

  private RpcException failure(Hook hook, String message) {
    client.once("eth_chainId", hook);
    RpcException failure = assertThrows(RpcException.class, this::call);
    assertContains("eth_chainId at " + client.ethUrl() + ": ", failure.toString());
    assertContains(message, failure.toString());
    assertFalse(failure.isTimeout());
    return failure;
  }

  private static Hook body(int status, String text) {
    return (call, usual) -> Answer.http(status, text.replace('\'', '"'));
  }

  @Test
  void nonsenseIsAFailureWithoutACode() throws JsonException {
    Map.of(
            "", "exactly one JSON value",
            "<html>", "not valid JSON",
            "[]", "must be an object",
            "{'result':1}", "'id' is missing",
            "{'id':2,'result':1}", "belongs to another request",
            "{'id':1}", "neither a result nor an error",
            "{'id':1,'error':'busy'}", "but is the string busy",
            "{'id':1,'error':{}}", "'code' is missing")
        .forEach((text, message) -> assertTrue(failure(body(200, text), message).code().isEmpty()));

    client.once("eth_chainId", body(200, "{'id':1,'result':null,'error':null}"));
    assertTrue(call().isNull());
  }

  @Test
  void anErrorKeepsItsCodeWithAnyStatus() {
    for (int status : List.of(200, 400, 500)) {
      Hook error = body(status, "{'id':null,'error':{'code':-5,'message':'two\\nlines'}}");
      assertEquals(-5, failure(error, "error -5: two lines").code().orElseThrow());
    }
  }

  @Test
  void theReasonInAnErrorsDataIsShown() {
    String start = "{'id':1,'error':{'code':-38003,'message':'Invalid','data':";

    failure(body(200, start + "{'err':'too\\nearly'}}}"), "Invalid (too early)");
    failure(body(200, start + "'too early'}}"), "Invalid (too early)");
    for (String other : List.of("[1]", "7", "{'err':7}", "null")) {
      assertEquals(
          -38003, failure(body(200, start + other + "}}"), "Invalid").code().orElseThrow());
    }
  }

  @Test
  void anotherHttpStatusIsNamed() {
    failure(body(503, "{'id':1,'result':1}"), "HTTP status 503");
    failure(body(413, "too large"), "HTTP status 413");
    failure(body(403, ""), "allows this host name");
    assertFails(
        RpcException.class,
        "not the Engine API's port",
        () -> call(client.engineUrl(), Duration.ofMinutes(1)));
  }

  @Test
  void aBrokenConnectionFailsOneCall() throws JsonException {
    failure((call, usual) -> Answer.none(), "the connection failed");
    failure((call, usual) -> usual.get().cutShort(), "the connection failed");

    assertEquals(4404, call().counter());
  }

  @Test
  @Tag("slow")
  void aResponseAbove32MiBIsRefused() {
    failure(
        (call, usual) -> Answer.http(200, " ".repeat((32 << 20) + 1)),
        "exceeds the limit of 33554432 bytes");
  }

  @Test
  void aHungServerTimesOut() {
    client.hang();

    RpcException failure =
        assertThrows(RpcException.class, () -> call(client.ethUrl(), Duration.ofMillis(5)));

    assertTrue(failure.isTimeout());
    assertContains("no response within 5 ms", failure.toString());
  }

  @Test
  void aMessageOmitsTheSecretsInAUrl() {
    URI url =
        URI.create("http://user:hidden@" + client.ethUrl().getAuthority() + "/hidden?key=hidden");
    client.once("eth_chainId", body(404, "no /hidden here"));

    String message =
        assertFails(RpcException.class, "HTTP status 404", () -> call(url, Duration.ofMinutes(1)));

    assertFalse(message.contains("hidden"), message);
  }

  @Test
  void closeAbortsACall() {
    failure(Hook.before(http::close), "the connection is closed");
  }
}
