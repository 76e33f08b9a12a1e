package io.hotshot4j.runtimesim.load;

import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The nonces 1 to 7 of the senders 0 to 7, as a set of 64 bits. A state commitment holds the used
 * ones in its first 8 bytes, so that a member knows them for states that it has not computed.
 */
final class Nonces {
  /** Each sender's nonce 0, which counts as used. */
  private static final long ZEROS = 0x0101_0101_0101_0101L;

  private static final long INITIAL = ByteBuffer.wrap(Counter.INITIAL.toByteArray()).getLong();

  private Nonces() {}

  /** Returns the end of the text of a transaction with this nonce. */
  static String suffix(int sender, int nonce) {
    return " #" + (8 * sender + nonce);
  }

  static long of(List<Transaction> transactions) {
    return transactions.stream().mapToLong(Nonces::bit).reduce(0, (a, b) -> a | b);
  }

  /** Returns the transactions that have no nonce, or their sender's next one. */
  static List<Transaction> inOrder(StateRef parent, List<Transaction> offered) {
    List<Transaction> taken = new ArrayList<>();
    long used = usedIn(parent) | ZEROS;
    for (Transaction each : offered) {
      long bit = bit(each);
      if (bit == 0 || (used & bit) == 0 && (used & bit >>> 1) != 0) {
        used |= bit;
        taken.add(each);
      }
    }
    return taken;
  }

  /** Returns the number of transactions before the first with a wrong nonce. */
  static int countUntilGap(StateRef parent, List<Transaction> transactions) {
    List<Transaction> valid = inOrder(parent, transactions);
    int count = 0;
    while (count < valid.size() && valid.get(count).equals(transactions.get(count))) {
      count++;
    }
    return count;
  }

  /** Returns a commitment with the nonces of the parent and of the transactions written into it. */
  static Hash record(Hash commitment, StateRef parent, List<Transaction> transactions) {
    long used = usedIn(parent) | of(transactions);
    return Hash.of(ByteBuffer.wrap(commitment.toByteArray()).putLong(used ^ INITIAL).array());
  }

  private static long usedIn(StateRef state) {
    return ByteBuffer.wrap(state.commitment().toByteArray()).getLong() ^ INITIAL;
  }

  private static long bit(Transaction transaction) {
    String text = transaction.utf8();
    int mark = text.indexOf('#');
    return mark < 0 ? 0 : 1L << Integer.parseInt(text.substring(mark + 1));
  }
}
