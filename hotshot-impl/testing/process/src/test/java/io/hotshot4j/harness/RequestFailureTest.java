package io.hotshot4j.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RequestFailureTest {
  /** A letter is a request that has arrived, and "!" is a failure that its client has seen. */
  private static final String RUNS = "!b a! ab a!b ab! ab !! a! ab a!! ab! ab ";

  private final StringBuilder seen = new StringBuilder();

  private interface Client {
    void call(RequestFailure failure, String method) throws IOException;
  }

  private String runs(Client client) {
    RequestFailure.eachInTurn(failure -> {
      for (String method : List.of("a", "b")) {
        try {
          client.call(failure, method);
        } catch (IOException _) {
          seen.append('!');
        }
      }
      seen.append(' ');
    });
    return seen.toString();
  }

  @Test
  void failsEachCallInMemory() throws IOException {
    Json result = Json.parse("the result", new byte[] {'1'});
    Rpc server =
        new Rpc() {
          @Override
          public Json call(String method, @Nullable Object... parameters) {
            seen.append(method);
            return result;
          }

          @Override
          public URI server() {
            return URI.create("http://l1.example");
          }
        };
    assertEquals(RUNS, runs((failure, method) -> failure.before(server).call(method)));
  }

  @Test
  void failsEachCallOfAProxy() {
    ProxyProvider.Backend server =
        request -> {
          seen.append(ProxyProvider.method(request));
          return request;
        };
    assertEquals(
        RUNS,
        runs((failure, method) ->
            failure.answer(ProxyProvider.JSON.createObjectNode().put("method", method), server)));
  }

  @Test
  void aScenarioWithoutRequestsIsAMistake() {
    assertThrows(AssertionError.class, () -> RequestFailure.eachInTurn(_ -> {}));
  }
}
