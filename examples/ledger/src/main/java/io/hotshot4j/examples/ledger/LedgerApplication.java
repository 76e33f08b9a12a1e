package io.hotshot4j.examples.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.security.MessageDigest.isEqual;

import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.ReplicatedState;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Future;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

@SpringBootApplication
class LedgerApplication {
  public static void main(String[] args) {
    if (args.length == 2 && args[0].equals("key")) {
      System.out.println(NodeHome.of(Path.of(args[1])).publicKey());
    } else {
      SpringApplication.run(LedgerApplication.class, args);
    }
  }

  @RestController
  record Routes(ReplicatedState<Object> node, @Value("${ledger.token:}") String secret) {
    @GetMapping("/balance")
    Future<Long> balance(@RequestParam String account) {
      return node.read(Consistency.LINEARIZABLE, state -> state.getLong(account));
    }

    @PostMapping("/transfers")
    Future<?> pay(@RequestParam String from, @RequestParam String to, @RequestParam String amount) {
      return execute("transfer " + from + " " + to + " " + amount);
    }

    @PostMapping("/members")
    Future<?> approve(@RequestParam String keys, @RequestHeader String token) {
      if (secret.isBlank() || !isEqual(token.getBytes(UTF_8), secret.getBytes(UTF_8))) {
        throw new ResponseStatusException(HttpStatus.FORBIDDEN, "token must match ledger.token");
      }
      return execute("members " + keys);
    }

    private Future<?> execute(String command) {
      return node.execute(Transaction.ofUtf8(command))
          .thenApply(done -> done.hasResult() ? Map.of("result", done.result()) : Map.of());
    }
  }
}
