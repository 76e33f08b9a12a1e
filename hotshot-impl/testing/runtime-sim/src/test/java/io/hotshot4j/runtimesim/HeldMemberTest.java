package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.SigningHold;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A forced member signs nothing until its host lets it. */
class HeldMemberTest implements SigningHold {
  private static final long SEED = 5;
  private static final Duration WHILE = Duration.ofMinutes(2);

  private Optional<String> reason = Optional.of("blocks may be missing");
  private List<Block> locked = List.of();

  @Override
  public Optional<String> atStart(boolean isForced, BlockHeight decided) {
    return reason.filter(_ -> isForced);
  }

  @Override
  public Optional<String> reason(List<Block> blocks) {
    locked = blocks;
    return reason;
  }

  /** The last node keeps its blocks, and the other forced ones have none. */
  @ParameterizedTest
  @CsvSource({"1, 1", "2, 1", "2, 2", "3, 2", "3, 3"})
  void catchesUpStaysHeldAcrossAPowerLossAndContinuesItsLock(int members, int forced) {
    System.out.println("seed " + SEED);
    try (QuietNetwork network = new QuietNetwork(SEED, members, members, Availability.ALL, 1)) {
      int[] all = IntStream.range(0, members).toArray();
      Arrays.stream(all).forEach(i -> network.machine(i).hold = Optional.of(this));
      network.start(all);
      String before = network.decide(members - 1);
      network.run(Duration.ofSeconds(1));
      network.kill(all);
      List<Statement> signed = new ArrayList<>();
      for (int i = 0; i < forced; i++) {
        network.machine(i).isForced = true;
        network.machine(i).onSigned = signed::add;
        if (i < members - 1) {
          network.machine(i).wipe();
        }
      }
      for (int start = 0; start < 2; start++) {
        Arrays.stream(all).forEach(i -> network.machine(i).losePower());
        network.start(all);
        network.run(WHILE);
        assertEquals(NodeReadiness.Reason.HELD, network.node(0).readiness().reason());
        assertTrue(network.machine(0).ledger.transactions.contains(before));
        Arrays.stream(all).forEach(i -> network.machine(i).isForced = false);
      }
      assertTrue(
          network
              .node(0)
              .submit(Transaction.ofUtf8("refused"))
              .toCompletableFuture()
              .isCompletedExceptionally());
      assertEquals(List.of(), signed);

      Block lock = locked.getFirst();
      reason = Optional.empty();
      assertTrue(network.runUntil(() -> network.node(0).readiness().isReady(), WHILE));
      network.decide(0);
      assertEquals(lock, network.machine(0).ledger.blocks.get(lock.height().value()));

      reason = Optional.of("only until the first vote");
      network.kill(all);
      network.start(all);
      network.decide(0);
    }
  }
}
