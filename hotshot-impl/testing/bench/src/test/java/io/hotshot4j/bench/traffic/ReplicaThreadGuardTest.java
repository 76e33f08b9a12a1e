package io.hotshot4j.bench.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.bench.Allocation;
import io.hotshot4j.runtime.internal.lane.Loop;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.lane.Turn;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the replica thread of a whole node allocates, turn by turn. */
@Tag("slow")
class ReplicaThreadGuardTest {
  private static final int NODES = 4;
  private static final int FEW = 50;
  private static final int MANY = 550;
  private static final int TRANSACTION_BYTES = 200;
  private static final int WARM_UP = 30;
  private static final int VIEWS = 10;
  private static final int RUNS = 5;

  /**
   * A transaction is a view of the frame that brought it, and its hash: the replica thread reads
   * payloads, and the core never sees a transaction. 349 bytes in the interpreter of JDK 25, which
   * leaves nothing out. These include the temporary arrays for hashing in batches.
   */
  private static final long MAX_PER_TRANSACTION = 355;

  /** 41,200 bytes there, a good part of it the wire's. */
  private static final long MAX_PER_VIEW = 47_400;

  private static final class Meter implements VirtualNetwork.Probe {
    private long bytes;
    private long handOvers;
    private Bytes applicationGenesis = Bytes.EMPTY;

    @Override
    public Genesis genesis(Genesis usual) {
      return usual.withApplication(applicationGenesis);
    }

    @Override
    public Scheduling scheduling(int node, Scheduling scheduling) {
      return new Metered(scheduling);
    }

    private long run(Turn turn) {
      long before = Allocation.bytes();
      long next = turn.run();
      bytes += Allocation.bytes() - before;
      return next;
    }

    private final class Metered implements Scheduling {
      private final Scheduling scheduling;

      Metered(Scheduling scheduling) {
        this.scheduling = scheduling;
      }

      @Override
      public Loop loop(String name, Turn turn, Consumer<Throwable> onFailure) {
        Loop loop =
            scheduling.loop(name, name.equals("replica") ? () -> run(turn) : turn, onFailure);
        return new Loop() {
          @Override
          public void start() {
            loop.start();
          }

          @Override
          public void wake() {
            handOvers++;
            loop.wake();
          }

          @Override
          public void close() {
            loop.close();
          }
        };
      }

      @Override
      public long nanoTime() {
        return scheduling.nanoTime();
      }

      @Override
      public long wallMillis() {
        return scheduling.wallMillis();
      }

      @Override
      public void detach(String name, Runnable task) {
        scheduling.detach(name, task);
      }

      @Override
      public <T> T await(CompletableFuture<T> future) {
        return scheduling.await(future);
      }

      @Override
      public boolean isOwnThread() {
        return scheduling.isOwnThread();
      }
    }
  }

  /**
   * Returns the bytes per view and node, as the least of several identical runs. A single run may
   * also count what the JVM allocates once, when it links or compiles a method.
   */
  private static long allocated(Meter meter, int transactions, int transactionBytes) {
    long least = Long.MAX_VALUE;
    for (int run = 0; run < RUNS; run++) {
      VirtualNetwork network = new VirtualNetwork(NODES, transactions, transactionBytes, meter);
      network.runToHeight(WARM_UP);
      long before = meter.bytes;
      network.runToHeight(WARM_UP + VIEWS);
      least = Math.min(least, meter.bytes - before);
    }
    return least / VIEWS / NODES;
  }

  @Test
  void aTransactionCostsTheReplicaThreadAViewOfItsFrameAndAHash() {
    long few = allocated(new Meter(), FEW, TRANSACTION_BYTES);
    long many = allocated(new Meter(), MANY, TRANSACTION_BYTES);
    long perTransaction = (many - few) / (MANY - FEW);
    long perView = few - FEW * perTransaction;
    assertTrue(
        perTransaction <= MAX_PER_TRANSACTION,
        () -> perTransaction + " bytes per transaction, at most " + MAX_PER_TRANSACTION);
    assertTrue(perView <= MAX_PER_VIEW, () -> perView + " bytes per view, at most " + MAX_PER_VIEW);
  }

  /** Each may wake a thread. */
  @Test
  void aViewTakesFewHandOvers() {
    Meter meter = new Meter();
    VirtualNetwork network = new VirtualNetwork(NODES, 1, TRANSACTION_BYTES, meter);
    network.runToHeight(NODES);
    long before = meter.handOvers;
    network.runToHeight(3 * NODES);
    assertEquals(41, (meter.handOvers - before) / (2.0 * NODES), "of all four nodes in a view");
  }

  /** Its hash is in all that is signed, and computing that encodes every member. */
  @Test
  void theGenesisIsNotEncodedInAView() {
    Meter meter = new Meter();
    meter.applicationGenesis = Bytes.wrap(new byte[Genesis.MAX_APPLICATION_BYTES]);
    long perView = allocated(meter, 1, TRANSACTION_BYTES);
    assertTrue(perView < Genesis.MAX_APPLICATION_BYTES / 10, perView + " bytes per view");
  }
}
