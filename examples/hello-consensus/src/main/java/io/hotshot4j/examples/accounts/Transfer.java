package io.hotshot4j.examples.accounts;

import io.hotshot4j.api.types.Transaction;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A transfer, encoded as text: {@code alice 1 bob 70} is alice's first transfer and pays bob 70.
 *
 * @param number the sender's sequence number, starting at 1
 */
record Transfer(String from, long number, String to, long amount) {
  private static final Pattern FORM =
      Pattern.compile("([a-z]{1,20}) ([1-9][0-9]{0,17}) ([a-z]{1,20}) ([1-9][0-9]{0,17})");

  static Optional<Transfer> of(Transaction transaction) {
    Matcher matcher = FORM.matcher(transaction.utf8());
    return matcher.matches()
        ? Optional.of(
            new Transfer(
                matcher.group(1),
                Long.parseLong(matcher.group(2)),
                matcher.group(3),
                Long.parseLong(matcher.group(4))))
        : Optional.empty();
  }

  @Override
  public String toString() {
    return from + " " + number + " " + to + " " + amount;
  }
}
