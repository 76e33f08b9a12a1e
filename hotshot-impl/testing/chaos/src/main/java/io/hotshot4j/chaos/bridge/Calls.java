package io.hotshot4j.chaos.bridge;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.chaos.bridge.Evidence.Effects;
import io.hotshot4j.chaos.bridge.Evidence.Entry;
import io.hotshot4j.chaos.bridge.Evidence.Payment;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Encodes and reads the contracts' calls and events, without the library's clients. */
final class Calls {
  private static final String SENT = hash("Sent(uint64,address,uint64,uint64)");
  private static final String CLAIMED = hash("Claimed(uint64,address,uint64)");
  private static final String FINALIZED = hash("Finalized(uint64,bytes32,uint256)");
  private static final String EPOCH_BEGUN = hash("EpochBegun(uint64,bytes32)");
  private static final String CLAIM = call("claim(bytes,uint64,bytes)");
  private static final String DEPOSIT = call("deposit(bytes)");

  private Calls() {}

  private static String hash(String signature) {
    return Keccak.hash(Bytes.ofUtf8(signature)).toString();
  }

  static String call(String signature, long... arguments) {
    StringBuilder data = new StringBuilder(hash(signature).substring(0, 10));
    for (long argument : arguments) {
      data.append("%064x".formatted(argument));
    }
    return data.toString();
  }

  static String deposit(Bytes data) {
    return call("deposit(bytes)", 32) + encode(data.toHex());
  }

  static String claim(Claim claim) {
    String withdrawal = encode(claim.withdrawal().encoded().toHex());
    String path =
        claim.path().stream().map(it -> it.toString().substring(2)).collect(Collectors.joining());
    return call("claim(bytes,uint64,bytes)", 96, claim.count(), 96 + withdrawal.length() / 2)
        + withdrawal
        + encode(path);
  }

  private static String encode(String hex) {
    return "%064x".formatted(hex.length() / 2) + hex + "0".repeat(-hex.length() & 63);
  }

  private static long word(Bytes words, int offset) {
    return words.slice(offset + 24, 8).toLong();
  }

  /** Returns a call's first argument, of the type {@code bytes}. */
  private static Bytes firstArgument(Json transaction) throws IOException {
    Bytes input = transaction.field("input").bytes();
    int start = 4 + (int) word(input, 4);
    return input.slice(start + 32, (int) word(input, start));
  }

  static Effects effects(String bridge, List<Json> transactions, List<Json> receipts)
      throws IOException {
    Map<String, BigInteger> spent = new HashMap<>();
    List<Entry> deposits = new ArrayList<>();
    List<Payment> payments = new ArrayList<>();
    List<Long> reverted = new ArrayList<>();
    int updates = 0;
    int confirms = 0;
    int epochs = 0;
    for (int i = 0; i < transactions.size(); i++) {
      Json transaction = transactions.get(i);
      Json receipt = receipts.get(i);
      String from = transaction.field("from").text();
      String input = transaction.field("input").text();
      boolean succeeded = receipt.field("status").counter() == 1;
      BigInteger value = succeeded ? transaction.field("value").quantity() : BigInteger.ZERO;
      BigInteger price = receipt.field("effectiveGasPrice").quantity();
      BigInteger fee = price.multiply(receipt.field("gasUsed").quantity());
      spent.merge(from, fee.add(value), BigInteger::add);
      if (input.startsWith(CLAIM)) {
        if (!succeeded) {
          reverted.add(firstArgument(transaction).slice(0, Long.BYTES).toLong());
        }
      } else if (succeeded
          && !input.startsWith(DEPOSIT)
          && bridge.equals(transaction.field("to").plain())) {
        confirms++;
      }
      for (Json log : receipt.field("logs").items()) {
        List<Json> topics = log.field("topics").items();
        String event = topics.get(0).text();
        if (event.equals(SENT)) {
          String[] words = firstArgument(transaction).utf8().split(" ", -1);
          long gwei = value.divide(BridgeAudit.GWEI).longValueExact();
          deposits.add(
              new Entry(word(topics.get(1).bytes(), 0), from, gwei, words[0] + "-" + words[1]));
        } else if (event.equals(CLAIMED)) {
          String to = "0x" + topics.get(2).bytes().slice(12, 20).toHex();
          payments.add(
              new Payment(word(topics.get(1).bytes(), 0), to, word(log.field("data").bytes(), 0)));
        }
        updates += event.equals(FINALIZED) ? 1 : 0;
        epochs += event.equals(EPOCH_BEGUN) ? 1 : 0;
      }
    }
    return new Effects(spent, deposits, payments, reverted, updates, confirms, epochs);
  }
}
