package io.hotshot4j.examples.stock;

// snippet:machine
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;

/** Counts items in stock. "apples +5" delivers some, and "apples -2" takes some. */
public final class Stock implements StateMachine<Long> {
  @Override
  public void genesis(Store state) {
    state.putLong("stock/apples", 10);
  }

  @Override
  public Outcome<Long> execute(Store state, Transaction transaction, BlockInfo block) {
    String[] words = transaction.utf8().split(" ");
    if (words.length != 2) {
      return Outcome.never("expected an item and a number");
    }
    long left = state.add("stock/" + words[0], Long.parseLong(words[1]));
    return left >= 0 ? Outcome.done(left) : Outcome.later();
  }
}
// end:machine
