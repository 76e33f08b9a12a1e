package io.hotshot4j.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.internal.Recipients;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses a typed call that names an account at which funds would be lost. It checks every string
 * that looks like an account, and asks a node for the machine's schema only if one of them fails,
 * to learn whether that is an account or other bytes. Thread-safe.
 */
final class CallAccounts {
  private static final Logger LOG = LoggerFactory.getLogger(CallAccounts.class);
  private static final Pattern ACCOUNT = Pattern.compile("\"(0x[0-9a-f]{40}(?:[0-9a-f]{24})?)\"");

  /** How long a call waits for L1, and for how long a failure exempts later calls. */
  private static final Duration L1_TIMEOUT = Duration.ofSeconds(3);

  private static final Duration L1_PAUSE = Duration.ofSeconds(30);

  private final NodeRotation nodes;
  private final Optional<L1Wallet> wallet;
  private volatile long askL1AtNanos;

  CallAccounts(NodeRotation nodes, Optional<L1Wallet> wallet) {
    this.nodes = nodes;
    this.wallet = wallet;
    this.askL1AtNanos = nodes.time.nanoTime();
  }

  /** Throws an {@link IllegalArgumentException} with the reason if the call must not be signed. */
  void check(String call) {
    Map<String, String> objections = new HashMap<>();
    List<String> addresses = new ArrayList<>();
    Optional<Bytes> bridge = wallet.map(it -> it.bridge().bytes());
    for (String text : ACCOUNT.matcher(call).results().map(it -> it.group(1)).distinct().toList()) {
      Bytes bytes = Bytes.ofHex(text);
      Optional<String> objection =
          Recipients.WITHOUT_L1.objectionToAccount(bytes, bridge, Ed25519.verifier());
      if (objection.isPresent()) {
        objections.put(text, objection.get());
      } else if (bytes.length() == EthereumAddress.LENGTH) {
        addresses.add(text);
      }
    }
    objections.putAll(askL1(addresses));
    for (String account : objections.isEmpty() ? List.<String>of() : accountsIn(call)) {
      if (objections.containsKey(account)) {
        throw new IllegalArgumentException(objections.get(account));
      }
    }
  }

  /** Returns the objections that L1 shows in time. Calls must also work while it is unreachable. */
  private Map<String, String> askL1(List<String> addresses) {
    Map<String, String> objections = new ConcurrentHashMap<>();
    if (wallet.isEmpty() || addresses.isEmpty() || nodes.time.nanoTime() - askL1AtNanos < 0) {
      return objections;
    }
    RecipientChecks checks = wallet.get().recipients();
    try {
      wallet
          .get()
          .provider()
          .within(
              L1_TIMEOUT,
              _ -> {
                for (String each : addresses) {
                  checks
                      .objectionToCode(new EthereumAddress(Bytes.ofHex(each)))
                      .ifPresent(it -> objections.put(each, it));
                }
                return objections;
              });
    } catch (IOException e) {
      askL1AtNanos = nodes.time.nanoTime() + L1_PAUSE.toNanos();
      LOG.warn("signing calls without checking their accounts on L1: {}", e.getMessage());
    }
    return objections;
  }

  /** Returns the values of a call's account fields; none if it is not a typed call. */
  private List<String> accountsIn(String call) {
    List<String> accounts = new ArrayList<>();
    try {
      Json value = Json.parse("the call", call.getBytes(StandardCharsets.UTF_8));
      Json schema = nodes.first(false, node -> nodes.get(node, "/v0/info").field("calls"));
      collect(schema, value, accounts);
      return accounts;
    } catch (JsonException _) {
      return List.of(); // Either the machine has no typed calls, or it refuses this one itself.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new RequestException(
          RequestException.Reason.UNAVAILABLE, false, "interrupted before the call was signed");
    }
  }

  private static void collect(Json schema, Json value, List<String> accounts) throws JsonException {
    if (value.isNull()) {
      return;
    }
    switch (schema.field("type").text()) {
      case "account" -> accounts.add(value.text());
      case "optional" -> collect(schema.field("item"), value, accounts);
      case "list" -> {
        for (Json item : value.items()) {
          collect(schema.field("item"), item, accounts);
        }
      }
      case "map" -> {
        for (Json pair : value.items()) {
          List<Json> parts = pair.items();
          if (parts.size() == 2) {
            collect(schema.field("key"), parts.getFirst(), accounts);
            collect(schema.field("item"), parts.getLast(), accounts);
          }
        }
      }
      case "record", "union" -> {
        for (Json part : schema.field(schema.has("cases") ? "cases" : "fields").items()) {
          collect(part, value.field(part.field("name").text()), accounts);
        }
      }
      default -> {}
    }
  }
}
