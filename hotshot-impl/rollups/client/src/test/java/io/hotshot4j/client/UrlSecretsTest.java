package io.hotshot4j.client;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages name a node without the secrets in its URL. */
class UrlSecretsTest {
  private final TestChain chain = new TestChain();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ftp://SECRET:SECRET@localhost/SECRET",
        "http://localhost?key=SECRET",
        "http://localhost#SECRET",
        "http://localhost?key=SECRET@SECRET",
        "http://me:SECRET/SECRET@localhost",
        "http://me:SECRET@SECRET@localhost",
        "me:SECRET@localhost:1"
      })
  void inARejectedUrl(String url) {
    Genesis genesis = chain.genesis();
    List<URI> nodes = List.of(URI.create(url));
    String message =
        assertThrows(IllegalArgumentException.class, () -> HotShotClient.of(genesis, nodes))
            .toString();
    assertFalse(message.contains("SECRET"), message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a.invalid",
        "a.localhost",
        "localhost.invalid:1",
        "localhost@a.invalid",
        "a_b:1",
        "192.0.2.1",
        "[::]:1"
      })
  void aTokenLeavesThisMachineInPlainTextOnlyWithConsent(String host) {
    List<URI> nodes = List.of(URI.create("http://localhost:1"), URI.create("http://" + host));
    try (HotShotClient client = HotShotClient.of(chain.genesis(), nodes)) {
      String message =
          assertThrows(IllegalArgumentException.class, () -> client.withToken("SECRET")).toString();
      assertTrue(message.contains("withPlainTextToken") && !message.contains("SECRET"), message);
      assertDoesNotThrow(() -> client.withPlainTextToken("SECRET"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"https://a.invalid", "http://LocalHost", "http://127.1.2.3:1/a", "http://[::1]:1"})
  void aTokenNeedsNoConsentOverHttpsOrLoopback(String url) {
    try (HotShotClient client = HotShotClient.of(chain.genesis(), List.of(URI.create(url)))) {
      assertDoesNotThrow(() -> client.withToken("SECRET"));
    }
  }

  @Test
  void inTheUrlOfANodeThatFails() {
    try (ScriptedNode node = new ScriptedNode(chain)) {
      URI uri = URI.create(node.uri().toString().replace("://", "://me:SECRET@"));
      ClientException failure =
          assertThrows(ClientException.class, () -> HotShotClient.connect(Hash.ZERO, List.of(uri)));
      assertFalse(failure.toString().contains("SECRET"), failure::toString);
      assertTrue(failure.toString().contains(":" + uri.getPort()), failure::toString);
      assertEquals(uri, failure.node());
    }
  }
}
