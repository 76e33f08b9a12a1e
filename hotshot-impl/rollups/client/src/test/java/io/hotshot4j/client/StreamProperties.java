package io.hotshot4j.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.light.RangeProof;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

/**
 * A stream is the chain, whatever the chain is, however its answers are cut, and whichever node
 * lies when. A failure prints the seed.
 */
class StreamProperties {
  private static final ClientTimeouts TIMEOUTS =
      new ClientTimeouts(
          Duration.ofMillis(50),
          Duration.ofSeconds(20),
          Duration.ofSeconds(20),
          Duration.ofMillis(1),
          Duration.ofMillis(4));

  private static final int NAMESPACES = 5;

  /** Some of them with the highest bit set, since namespaces are unsigned. */
  private static long namespace(Random random) {
    return random.nextInt(NAMESPACES) - 2;
  }

  private static NamespacedTransaction[] transactions(Random random) {
    return Stream.generate(
            () -> {
              byte[] payload = new byte[random.nextInt(20)];
              random.nextBytes(payload);
              return new NamespacedTransaction(namespace(random), Bytes.wrap(payload));
            })
        .limit(random.nextInt(3) * random.nextInt(4))
        .toArray(NamespacedTransaction[]::new);
  }

  /** Lies now and then, but the others may lie then, too. */
  private static RangeProof perhapsLie(Random random, RangeProof truth) {
    List<RangeProof.Content> blocks = new ArrayList<>(truth.blocks());
    int index;
    synchronized (random) {
      index = random.nextInt(4) > 0 ? -1 : random.nextInt(blocks.size());
    }
    if (index < 0) {
      return truth;
    }
    RangeProof.Content content = blocks.remove(index);
    if (!content.transactions().isEmpty()) {
      blocks.add(index, new RangeProof.Content(content.block(), content.proof(), List.of()));
    }
    return blocks.isEmpty() ? truth : new RangeProof(blocks, truth.above(), truth.finality());
  }

  @Property(tries = 60)
  @Tag("slow")
  void aStreamIsTheChain(@ForAll long seed) throws InterruptedException {
    Random random = new Random(seed);
    BitSet proofs = BitSet.valueOf(new long[] {random.nextLong()});
    TestChain chain = new TestChain(seed & 0xffff, proofs::get);
    int early = random.nextInt(30);
    int late = random.nextInt(20);
    for (int i = 0; i < early; i++) {
      chain.add(transactions(random));
    }
    long namespace = namespace(random);
    long from = random.nextInt(early + 1);
    List<ScriptedNode> nodes =
        IntStream.range(0, 1 + random.nextInt(3)).mapToObj(_ -> new ScriptedNode(chain)).toList();
    for (ScriptedNode node : nodes) {
      node.most = 1 + random.nextInt(12);
      Random lies = new Random(random.nextLong());
      node.lie = truth -> perhapsLie(lies, truth);
    }
    try (HotShotClient client =
            HotShotClient.of(
                    chain.genesis(), nodes.stream().map(ScriptedNode::uri).toList(), TIMEOUTS)
                .withListener((_, _) -> {});
        NamespaceStream stream = client.stream(namespace, from)) {
      List<OrderedTransaction> got = new ArrayList<>();
      long next = from;
      while (late > 0 || next <= chain.height()) {
        if (late > 0 && random.nextBoolean()) {
          chain.add(transactions(random));
          late--;
        }
        Optional<NamespaceBlocks> blocks = stream.next(Duration.ofMillis(random.nextInt(3)));
        if (blocks.isPresent()) {
          assertEquals(next, blocks.get().from());
          next = blocks.get().until();
          got.addAll(blocks.get().transactions());
        }
      }
      assertEquals(chain.expected(from, namespace), got, () -> "seed " + seed);
    } finally {
      nodes.forEach(ScriptedNode::close);
    }
  }
}
