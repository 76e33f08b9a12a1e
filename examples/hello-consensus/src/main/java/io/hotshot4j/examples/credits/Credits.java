package io.hotshot4j.examples.credits;

// snippet:machine
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;

/** A contract on L1 grants credits with "alice 5", and the transaction "alice" spends one. */
public record Credits(Bytes contract) implements StateMachine<Long> {
  @Override
  public void onL1Message(Store state, L1Message message, BlockInfo block) {
    if (!message.sender().equals(contract)) {
      throw new IllegalArgumentException("only the contract grants credits");
    }
    String[] words = message.data().utf8().split(" ");
    state.add("credits/" + words[0], Long.parseLong(words[1]));
  }

  @Override
  public Outcome<Long> execute(Store state, Transaction transaction, BlockInfo block) {
    long left = state.add("credits/" + transaction.utf8(), -1);
    return left >= 0 ? Outcome.done(left) : Outcome.never("no credits");
  }
}
// end:machine
