package io.hotshot4j.bench.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.bench.traffic.Traffic.Count;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A transaction is forwarded to the next proposer and copied to at most two later leaders. It is
 * decided once.
 */
@Tag("slow")
class ForwardGuardTest {
  private static final int NODES = 4;

  /** No more than a proposer keeps of one peer's in pools of this size. */
  private static final int TRANSACTIONS = 50;

  private static final int TRANSACTION_BYTES = 100;
  private static final int FIRST = 8;

  /** A length in front of each transaction. */
  private static final long ONCE = TRANSACTIONS * (4L + TRANSACTION_BYTES);

  /** Of a frame. */
  private static final long HEAD = 32;

  /** Notes what is decided at the first node. */
  private static final class Decided implements VirtualNetwork.Probe {
    private final List<Transaction> transactions = new ArrayList<>();

    @Override
    public Application application(int node, Application blocks) {
      return new Application() {
        @Override
        public Optional<BlockHeight> durableHeight() {
          return blocks.durableHeight();
        }

        @Override
        public CompletionStage<BlockDraft> build(BuildContext context) {
          return blocks.build(context);
        }

        @Override
        public CompletionStage<Verdict> validate(ProposedBlock block) {
          return blocks.validate(block);
        }

        @Override
        public CompletionStage<Void> onDecide(DecidedBlock block) {
          if (node == 0) {
            transactions.addAll(block.payload().transactions());
          }
          return blocks.onDecide(block);
        }
      };
    }
  }

  private static List<Transaction> transactions() {
    FixedBlocks blocks = new FixedBlocks(1, TRANSACTION_BYTES, _ -> {});
    return IntStream.range(0, TRANSACTIONS).mapToObj(i -> blocks.transaction(-1, i)).toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void aTransactionIsSentToAtMostThreeLeadersAndDecidedOnce(int node) {
    Decided decided = new Decided();
    VirtualNetwork network = new VirtualNetwork(NODES, 1, TRANSACTION_BYTES, decided);
    network.runToHeight(FIRST);
    Count other = network.traffic().other();
    long frames = other.sent();
    long bytes = other.sentBytes();
    List<Transaction> transactions = transactions();
    for (Transaction each : transactions) {
      var _ = network.nodes().get(node).submit(each);
    }
    network.runToHeight(FIRST + 4 * NODES);
    decided.transactions.removeIf(each -> !transactions.contains(each));
    assertEquals(transactions, decided.transactions);
    long forwards = other.sent() - frames;
    long forwarded = other.sentBytes() - bytes;
    assertTrue(forwards <= 3, () -> forwards + " forwards of what was there at once");
    assertTrue(forwarded <= forwards * (ONCE + HEAD), () -> forwarded + " bytes of " + ONCE);
  }
}
