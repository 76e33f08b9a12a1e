package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.TransactionForward;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Somebody who is no member sends four bytes every two milliseconds: the number of transactions of
 * a forward, and none of them.
 */
@Tag("slow")
class ObserverShutOutTest {
  private static final int OBSERVER = 4;
  private static final int NON_MEMBER = 5;
  private static final long MILLI = 1_000_000L;

  private final TestNetwork network = TestNetwork.of(4).with(NodeOptions.defaults());

  @Test
  void whatAnObserverHasAcceptedIsDecided() {
    TransactionForward hollow =
        new TransactionForward(
            Bytes.wrap(ByteBuffer.allocate(4).putInt(TransactionPool.MAX_FORWARDED).array()),
            Optional.empty());
    try (network;
        ScriptedPeer<Certificates> nonMember =
            new ScriptedPeer<>(network, NON_MEMBER, Certificates.class, _ -> Optional.empty())) {
      network.startAll().start(OBSERVER);
      network.submit(OBSERVER, "before ", 1);
      network.awaitTransactions(1);
      repeat(nonMember, hollow, 1_000);
      network.submit(OBSERVER, "meanwhile ", 1);
      repeat(nonMember, hollow, 20_000);
      assertEquals(List.of("before 0", "meanwhile 0"), network.ledger(0).transactions);
    }
  }

  private void repeat(ScriptedPeer<?> nonMember, TransactionForward forward, long millis) {
    long end = System.nanoTime() + millis * MILLI;
    while (System.nanoTime() - end < 0 && network.ledger(0).transactions.size() < 2) {
      nonMember.say(forward);
      LockSupport.parkNanos(2 * MILLI);
    }
  }
}
