// The quick start of the README; examples/guest/run runs it.
// snippet:counter
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.LocalCluster;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;

void main() {
  StateMachine<Long> counter =
      (state, tx, _) -> Outcome.done(state.add("n", Long.parseLong(tx.utf8())));
  try (var cluster = LocalCluster.start(4, counter)) {
    IO.println(cluster.node(0).execute(Transaction.ofUtf8("+100")).join().result());
    IO.println(cluster.node(1).execute(Transaction.ofUtf8("-58")).join().result());
    IO.println(cluster.node(2).read(Consistency.LINEARIZABLE, state -> state.getLong("n")).join());
  }
}
// end:counter
