package io.hotshot4j.examples.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.LocalCluster;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.request.RequestException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.web.server.ResponseStatusException;

class LedgerTest {
  @Test
  void hasAtMost100Lines() throws IOException {
    int lines = 0;
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        lines += Files.readAllLines(file).size();
      }
    }
    assertTrue(lines > 0 && lines <= 100, lines + " lines");
  }

  @Test
  void invalidTransfersMoveNothing() {
    try (LocalCluster<Object> cluster = LocalCluster.start(1, new Ledger())) {
      ReplicatedState<Object> node = cluster.node(0);
      assertEquals(5L, execute(node, "transfer bank a 5"));
      assertEquals(5L, execute(node, "transfer a a 5"));
      for (String rest :
          List.of(
              "a b 6",
              "a a 6",
              "b a -1",
              "a b 0",
              "a b 1.5",
              "a  1",
              "a b 1 1",
              "a b 999999999999999999",
              "a b 9223372036854775808")) {
        var failure =
            assertThrows(CompletionException.class, () -> execute(node, "transfer " + rest), rest);
        assertEquals(
            RequestException.Reason.REFUSED,
            assertInstanceOf(RequestException.class, failure.getCause()).reason());
      }
      assertEquals(
          List.of(5L, 999_999_995L),
          node.read(
                  Consistency.LOCAL,
                  state -> state.scan("").map(it -> it.getValue().toLong()).toList())
              .join());
    }
  }

  @Test
  void membersCannotChangeWithoutAConfiguredToken() {
    try (LocalCluster<Object> cluster = LocalCluster.start(1, new Ledger())) {
      var routes = new LedgerApplication.Routes(cluster.node(0), "");
      var refusal = assertThrows(ResponseStatusException.class, () -> routes.approve("ab", ""));
      assertEquals(403, refusal.getStatusCode().value());
    }
  }

  private static Object execute(ReplicatedState<Object> node, String command) {
    return node.execute(Transaction.ofUtf8(command)).join().result();
  }
}
