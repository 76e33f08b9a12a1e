package io.hotshot4j.examples.ledger;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

@Component
class Ledger implements StateMachine<Object> {
  @Override
  public void genesis(Store state) {
    state.putLong("bank", 1_000_000_000); // All money, so no balance can overflow.
  }

  @Override
  public Outcome<Object> execute(Store state, Transaction tx, BlockInfo block) {
    String[] words = tx.utf8().split(" ");
    if (tx.utf8().matches("members \\S+")) {
      var keys = Stream.of(words[1].split(",", -1)).map(PublicKey::parse).toList();
      return Outcome.done(state.approveCommittee(Committee.ofEqualStake(keys)));
    }
    if (!tx.utf8().matches("transfer \\w{1,64} \\w{1,64} [1-9]\\d{0,17}")) {
      return Outcome.never("expected two names and a positive amount, or keys without spaces");
    }
    long amount = Long.parseLong(words[3]);
    if (state.add(words[1], -amount) < 0) {
      return Outcome.never("insufficient funds"); // Discards the write.
    }
    return Outcome.done(state.add(words[2], amount));
  }
}
