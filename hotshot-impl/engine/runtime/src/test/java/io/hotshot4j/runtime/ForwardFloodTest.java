package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.TransactionForward;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Somebody who is no member hands over one frame full of the shortest transactions after another.
 */
@Tag("slow")
class ForwardFloodTest {
  private static final int IN_A_FRAME = 10_000;
  private static final int FRAMES = 200;

  /** Counts what the node looks at: it asks about each transaction that it does not know. */
  private static final class Asked extends Ledger {
    final AtomicLong transactions = new AtomicLong();

    @Override
    public Optional<String> objectionTo(Transaction transaction) {
      transactions.incrementAndGet();
      return transaction.bytes().length() == 4 ? Optional.of("too short") : Optional.empty();
    }
  }

  private static TransactionForward forward(int number) {
    List<Transaction> transactions =
        IntStream.range(0, IN_A_FRAME)
            .mapToObj(i -> ByteBuffer.allocate(4).putInt(number * IN_A_FRAME + i).array())
            .map(bytes -> Transaction.of(Bytes.wrap(bytes)))
            .toList();
    return new TransactionForward(Payload.of(transactions).encoded(), Optional.empty());
  }

  @Test
  void aViewHasTimeForSoManyOnly() {
    Asked asked = new Asked();
    try (TestNetwork network = TestNetwork.of(4)) {
      network.start(0, asked);
      IntStream.range(1, 4).forEach(network::start);
      try (ScriptedPeer<Certificates> nonMember =
          new ScriptedPeer<>(network, 5, Certificates.class, _ -> Optional.empty())) {
        long begun = System.nanoTime();
        for (int i = 0; i < FRAMES; i++) {
          nonMember.say(forward(i));
        }
        network.submit(1, "honest", 10);
        network.awaitTransactions(10);
        Await.until(
            () -> "all frames dealt with, " + network,
            () ->
                asked.transactions.get() / IN_A_FRAME + network.node(0).status().framesRejected()
                    >= FRAMES);
        long halfSeconds = (System.nanoTime() - begun) / 500_000_000L;
        long turns = network.node(0).status().view().value() + halfSeconds + 2;
        long frames = asked.transactions.get() / IN_A_FRAME;
        assertTrue(frames <= turns, frames + " frames in " + turns + " turns, " + network);
        assertTrue(frames < FRAMES, "none was left out");
      }
    }
  }
}
