package io.hotshot4j.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.light.NamespacedTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The client returns each delivered L1 message once, and nothing that a user has submitted. */
@Timeout(60)
class L1MessagesTest {
  private static final Bytes INBOX = Bytes.ofHex("0x" + "11".repeat(20));
  private static final Bytes SENDER = Bytes.ofHex("0x" + "22".repeat(20));

  private final TestChain chain = new TestChain();
  private final ScriptedNode node = new ScriptedNode(chain);
  private final HotShotClient client = HotShotClient.of(chain.genesis(), List.of(node.uri()));
  private final List<OrderedL1Message> credited = new ArrayList<>();

  @AfterEach
  void close() {
    client.close();
    node.close();
  }

  static L1Batch batch(long first, int count) {
    List<L1Message> messages =
        LongStream.range(first, first + count)
            .mapToObj(i -> new L1Message(i, SENDER, 7, i, Bytes.ofUtf8("message " + i)))
            .toList();
    return new L1Batch(INBOX, new L1Block(100 + first, Hash.ZERO, 1_000), first, messages);
  }

  static NamespacedTransaction entry(L1Batch batch) {
    return new NamespacedTransaction(
        L1Entry.NAMESPACE, new L1Entry(batch, new TreeMap<>()).encoded());
  }

  private void deliver(L1Batch batch) {
    chain.add(batch.position().headerPrefix(), entry(batch), TestChain.transaction(7, "copy"));
  }

  /** Returns each message as its block's height and its index. */
  private List<String> read(long cursor) throws InterruptedException {
    credited.clear();
    // snippet:l1
    try (L1MessageStream stream = client.l1Messages(cursor)) {
      while (cursor <= client.height()) {
        L1Blocks blocks = stream.next();
        credited.addAll(blocks.messages());
        cursor = blocks.until();
      }
    }
    // end:l1
    return credited.stream().map(it -> it.height() + ":" + it.message().index()).toList();
  }

  @Test
  void streamsMessagesAcrossEpochsFromAnyCursor() throws InterruptedException {
    deliver(batch(0, 2));
    chain.add(batch(0, 2).position().headerPrefix(), TestChain.transaction(7, "ordinary"));
    chain.add().end(4);
    deliver(batch(2, 0));
    deliver(batch(2, 1));

    assertEquals(List.of("1:0", "1:1", "6:2"), read(0));
    for (long from = 2; from <= 6; from++) {
      assertEquals(List.of("6:2"), read(from));
    }
    L1Batch last = batch(2, 1);
    try (L1MessageStream stream = client.l1Messages(6)) {
      OrderedL1Message expected = new OrderedL1Message(6, last.block(), last.messages().getFirst());
      assertEquals(
          new L1Blocks(6, 7, List.of(expected), Optional.of(last.position())), stream.next());
    }
  }

  @Test
  void ignoresTheNamespaceInBlocksWithoutAPosition() throws InterruptedException {
    L1Batch forged = batch(0, 3);
    chain.add(entry(forged), TestChain.transaction(L1Entry.NAMESPACE, "junk"));
    // In the general format, the application's own data follows the state of changes.
    Bytes general = new CanonicalWriter(128).u8(1).raw(forged.position().headerPrefix()).toBytes();
    chain.add(general, entry(forged));
    assertEquals(List.of(), read(0));

    deliver(batch(0, 1));
    chain.add(entry(batch(1, 1)));
    assertEquals(List.of("3:0"), read(0));
  }

  @Test
  void stopsAtTheFirstBlockThatBreaksTheRules() throws InterruptedException {
    L1Batch good = batch(2, 1);
    Bytes prefix = good.position().headerPrefix();
    Map<String, Runnable> faults =
        Map.of(
            "message 3 instead of 2", () -> deliver(batch(3, 1)),
            "message 1 instead of 2", () -> deliver(batch(1, 2)),
            "another inbox", () -> deliver(new L1Batch(SENDER, good.block(), 2, good.messages())),
            "moves without an entry", () -> chain.add(prefix),
            "2 entries", () -> chain.add(prefix, entry(good), entry(good)),
            "does not lead to its position", () -> chain.add(prefix, entry(batch(2, 2))),
            "", () -> chain.add(prefix, TestChain.transaction(L1Entry.NAMESPACE, "junk")));
    for (Map.Entry<String, Runnable> fault : faults.entrySet()) {
      deliver(batch(0, 2));
      long from = chain.height();
      fault.getValue().run();
      deliver(batch(3, 1));
      try (L1MessageStream stream = client.l1Messages(from)) {
        L1Blocks before = stream.next();
        assertEquals(from + 1, before.until());
        assertEquals(2, before.messages().size());
        for (int again = 0; again < 2; again++) {
          String message = "" + assertThrows(ClientException.class, stream::next).getMessage();
          assertTrue(message.contains("block " + before.until() + " is final"), message);
          assertTrue(message.contains(fault.getKey()), message);
        }
      }
    }
  }

  @Test
  void theFirstMessageOfAChainHasIndexZero() {
    deliver(batch(1, 1));

    String message = "" + assertThrows(ClientException.class, () -> read(1)).getMessage();

    assertTrue(message.contains("message 1 instead of 0"), message);
  }
}
