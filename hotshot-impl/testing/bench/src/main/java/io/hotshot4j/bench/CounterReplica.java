package io.hotshot4j.bench;

import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.bench.load.Counters;
import io.hotshot4j.bench.load.LoadTransaction;
import io.hotshot4j.bench.load.Outcomes;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateRules;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import java.io.IOException;

/** One replica of a counter on the memory backend, to which each transaction adds 1. */
final class CounterReplica implements LocalCluster.Replica {
  private static final String KEY = "count";
  private static final StateMachine<Long> COUNTER =
      (state, _, _) -> Outcome.done(state.add(KEY, 1));

  private final ReplicatedState<Long> node;
  private final CountingTransport transport;
  private final Outcomes outcomes;

  CounterReplica(ReplicaParts parts) throws IOException {
    outcomes = parts.outcomes();
    transport = parts.transport();
    node =
        ReplicatedState.builder(COUNTER, Backend.memory())
            .genesis(StateRules.newest(parts.genesis(), COUNTER))
            .crypto(parts.crypto())
            .storage(ReplicaUnderTest.storage(parts))
            .transport(_ -> transport)
            .engine(engine -> engine.commitVotes(parts.settings().commitVotes()))
            // The blocks that are retained by default would not fit in the heap.
            .options(
                defaults -> parts.directory().isPresent() ? defaults : ReplicaUnderTest.OPTIONS)
            .start();
  }

  @Override
  public void submit(byte[] packed, int length) {
    for (int at = 0; at + length <= packed.length; at += length) {
      Bytes bytes = Bytes.wrap(packed, at, length);
      long id = LoadTransaction.idOf(bytes::get);
      node.execute(Transaction.of(bytes))
          .whenComplete((_, failure) -> {
            if (failure == null) {
              outcomes.decided(new long[] {id});
            } else {
              outcomes.failed(id);
            }
          });
    }
  }

  @Override
  public void verify(long confirmed) {
    long count = node.read(Consistency.LINEARIZABLE, state -> state.getLong(KEY)).join();
    if (count != confirmed) {
      throw new IllegalStateException(
          "the counter is " + count + " after " + confirmed + " confirmed transactions");
    }
  }

  @Override
  public Counters counters() {
    NodeStatus status = node.engine().status();
    return new Counters(
        status.view().value(),
        0,
        transport.bytes.sum(),
        Counters.gcMillisOfThisJvm(),
        status.framesRejected());
  }

  @Override
  public void close() {
    node.close();
  }
}
