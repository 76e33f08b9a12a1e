package io.hotshot4j.testkit;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What the kits demand of an application, and how they report a violation. */
enum Rule {
  A1("A1 (validate depends only on the block and its parent's state)"),
  A3("A3 (a block that build produces passes validate)"),
  A4("A4 (across restarts, each decided block takes effect exactly once)"),
  A6("A6 (rejections are permanent)"),
  A7("A7 (committee and limits are steady functions of the state)"),
  OWN_POOL("Own pool (build leaves out the transactions of undecided ancestors)"),
  SAME_STATE("Same state (the same blocks give every node the same state)"),
  NO_FAILURE("No failure (calls complete normally, whatever a block contains)"),
  COMMITMENT("Commitment (commit depends only on the payload, and differs between payloads)"),
  EFFECTIVE("Effective payload (the same on every node, and all of a built payload)"),
  INITIAL_STATE("Initial state (the genesis commits to the state before the first block)"),
  LIMITS("Limits (build keeps to the limits in its context)");

  private static final int SHOWN_BYTES = 80;
  private static final int SHOWN_TRANSACTIONS = 10;

  private final String text;

  Rule(String text) {
    this.text = text;
  }

  /** The place and transactions that a report is about. */
  record Subject(String place, List<Transaction> transactions) {
    Subject(long height, List<Transaction> transactions) {
      this("at height " + height, transactions);
    }

    static Subject ofPayload(List<Transaction> transactions) {
      return new Subject("for a payload", transactions);
    }
  }

  void require(boolean condition, Subject subject, String problem) {
    if (!condition) {
      throw violated(subject, problem, null);
    }
  }

  void requireEqual(Object expected, Object actual, Subject subject, String what) {
    if (!Objects.equals(expected, actual)) {
      throw violated(subject, what + " is " + actual + "\n  expected " + expected, null);
    }
  }

  AssertionError violated(Subject subject, String problem, @Nullable Throwable cause) {
    List<Transaction> all = subject.transactions();
    String shown =
        all.stream()
            .limit(SHOWN_TRANSACTIONS)
            .map(each -> "\n  transaction " + describe(each))
            .collect(Collectors.joining());
    int more = all.size() - SHOWN_TRANSACTIONS;
    return new AssertionError(
        "%s was violated %s:\n  %s%s%s"
            .formatted(
                text, subject.place(), problem, shown, more > 0 ? "\n  and " + more + " more" : ""),
        cause);
  }

  /** The hash and length, then the content as text if it is printable, or else in hex. */
  private static String describe(Transaction transaction) {
    Bytes bytes = transaction.bytes();
    Bytes start = bytes.slice(0, Math.min(SHOWN_BYTES, bytes.length()));
    String text = start.utf8();
    boolean printable = text.chars().noneMatch(c -> Character.isISOControl(c) || c == 0xfffd);
    return transaction
        + ": "
        + (printable ? '"' + text + '"' : start.toHex())
        + (start.length() < bytes.length() ? "..." : "");
  }
}
