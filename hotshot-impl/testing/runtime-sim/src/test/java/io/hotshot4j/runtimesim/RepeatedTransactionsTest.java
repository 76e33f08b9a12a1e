package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.Receipt;
import io.hotshot4j.api.TransactionInDoubtException;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.message.TransactionForward;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A transaction that is submitted once is decided once, whatever its node or the leaders miss. */
@Tag("slow")
class RepeatedTransactionsTest {
  private static final Transaction PAYMENT = Transaction.ofUtf8("payment");
  private static final int AWAY = 3;

  private interface Loss {
    boolean drops(int from, int to, @Nullable Message message);
  }

  private static QuietNetwork network(int nodes, int keepers) {
    var network = new QuietNetwork(1, nodes, 4, new Availability(keepers), 3);
    network.maxRemembered = 4;
    return network;
  }

  private static void startAll(QuietNetwork network, int nodes) {
    network.start(IntStream.range(0, nodes).toArray());
    IntStream.range(0, nodes).forEach(network::decide);
  }

  private static void startPruning(QuietNetwork network) {
    network.options = network.options.withRetainedBlocks(4).withSnapshotEvery(4);
    network.segmentBytes = 8_000;
    IntStream.range(0, 4)
        .mapToObj(network::machine)
        .forEach(machine -> machine.ledger = network.new SnapshotLedger());
    startAll(network, 4);
  }

  private static @Nullable Message decode(QuietNetwork network, ByteBuffer frame) {
    try {
      return new WireCodec(WireLimits.of(network.genesis, network.crypto))
          .decode(Bytes.wrap(frame.duplicate()));
    } catch (DecodeException _) {
      return null; // The messages about epochs have another codec.
    }
  }

  private static void lose(QuietNetwork network, Loss loss) {
    network.net.tap =
        (from, to, frame) ->
            Optional.of(frame).filter(it -> !loss.drops(from, to, decode(network, it)));
  }

  /**
   * Has the payment decided without its node's knowledge, and then this many other transactions.
   */
  private static CompletableFuture<Receipt> payAndLeave(QuietNetwork network, int node, int more) {
    lose(network, (_, to, _) -> to == node);
    var receipt = network.node(node).submitForReceipt(PAYMENT).toCompletableFuture();
    network.require(
        "the payment", () -> network.machine(0).ledger.transactions.contains("payment"));
    lose(network, (from, to, _) -> from == node || to == node);
    IntStream.range(0, more).forEach(_ -> network.decide(0));
    return receipt;
  }

  private static void assertDecidedOnce(QuietNetwork network) {
    IntStream.range(0, 12).forEach(i -> network.decide(i % 3));
    network.run(Duration.ofSeconds(5));
    List<Long> heights = new ArrayList<>();
    network
        .machine(1)
        .ledger
        .payloads
        .forEach((height, payload) ->
            payload.transactions().stream()
                .filter(PAYMENT::equals)
                .forEach(_ -> heights.add(height)));
    assertEquals(1, heights.size(), "decided at " + heights);
  }

  @ParameterizedTest(name = "node {0}, DA committee {1}")
  @CsvSource({"3, 0", "4, 0", "3, 3", "4, 3"})
  void aReturningNodeForwardsBeforeItHasCaughtUp(int node, int keepers) {
    try (var network = network(5, keepers)) {
      startAll(network, 5);
      var receipt = payAndLeave(network, node, 8);
      lose(
          network,
          (_, to, message) ->
              to == node && (message instanceof BlockResponse || message instanceof RangeResponse));
      IntStream.range(0, 20).forEach(_ -> network.decide(0));
      network.run(Duration.ofSeconds(5));
      lose(network, (_, _, _) -> false);

      network.require("the receipt", receipt::isDone);
      assertTrue(receipt.join().height().isPresent());
      assertDecidedOnce(network);
    }
  }

  @ParameterizedTest(name = "DA committee {0}")
  @ValueSource(ints = {0, 3})
  void aNodeThatSkipsTheBlockWithASnapshotReportsTheTransactionAsInDoubt(int keepers) {
    try (var network = network(4, keepers)) {
      startPruning(network);
      List<String> troubles = network.troublesOf(AWAY);
      var receipt = payAndLeave(network, AWAY, 60);
      lose(network, (_, _, _) -> false);

      assertDecidedOnce(network);
      network.require("the receipt", receipt::isDone);
      assertInstanceOf(TransactionInDoubtException.class, receipt.exceptionNow());
      assertTrue(network.node(AWAY).isInDoubt(PAYMENT.hash()));
      network.decide(AWAY);
      assertTrue(troubles.stream().anyMatch(it -> it.contains("in doubt")), troubles::toString);
    }
  }

  @Test
  void aForwardArrivesAfterTheLeadersHaveRestartedOnPrunedLogs() {
    try (var network = network(4, 0)) {
      network.maxRemembered = Integer.MAX_VALUE;
      startPruning(network);
      List<ByteBuffer> delayed = new ArrayList<>();
      lose(
          network,
          (from, _, message) -> {
            if (message instanceof TransactionForward && from == AWAY) {
              delayed.add(
                  new WireCodec(WireLimits.of(network.genesis, network.crypto)).frame(message));
            }
            return false;
          });
      var _ = network.node(AWAY).submit(PAYMENT);
      IntStream.range(0, 60).forEach(_ -> network.decide(0));
      network.kill(0, 2);
      network.start(0, 2);
      network.decide(0);

      ByteBuffer forward = delayed.getFirst();
      network.net.carry(AWAY, 0, forward.duplicate());
      network.net.carry(AWAY, 2, forward.duplicate());
      assertDecidedOnce(network);
    }
  }

  /**
   * The other leaders ignore an observer's payment, fill every block, and keep their payloads from
   * member 0, which gets only the shares that it asks for.
   */
  @Test
  void withheldPayloadsDoNotKeepATransactionOut() {
    try (var network = network(5, 4)) {
      network.maxRemembered = Integer.MAX_VALUE;
      startAll(network, 5);
      lose(
          network,
          (from, to, message) ->
              switch (message) {
                case TransactionForward _ -> from != 4 || to != 0;
                case DaProposal _, BlockResponse _ -> to == 0;
                case null, default -> false;
              });
      Runnable load =
          () -> {
            IntStream.of(1, 2, 3).forEach(network::submit);
            network.run(Duration.ofMillis(10));
          };
      IntStream.range(0, 200).forEach(_ -> load.run());

      var _ = network.node(4).submit(PAYMENT);
      var decided = network.machine(1).ledger.transactions;
      for (int i = 0; i < 1_000 && !decided.contains("payment"); i++) {
        load.run();
      }
      assertTrue(decided.contains("payment"), network::toString);
      lose(network, (_, _, _) -> false);
      assertDecidedOnce(network);
    }
  }
}
