package io.hotshot4j.examples.l2adaptor.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.adaptor.Adaptor;
import io.hotshot4j.adaptor.Position;
import io.hotshot4j.adaptor.RollupContract;
import io.hotshot4j.adaptor.RollupNode;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.OrderedTransaction;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.settlement.L1Contracts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The published adaptor in phase 1. {@link FullDemoTest} covers phase 2. */
@Tag("slow")
class EmbeddedAdaptorTest {
  private static final long NAMESPACE = -2;

  private static final class ListNode implements RollupNode {
    final List<OrderedTransaction> executed = new CopyOnWriteArrayList<>();
    private volatile Optional<Position> position = Optional.empty();

    @Override
    public Optional<Position> position() {
      return position;
    }

    @Override
    public void execute(List<OrderedTransaction> transactions, Position next) {
      executed.addAll(transactions);
      position = Optional.of(next);
    }
  }

  @Test
  void anyBytesReachL1AndRebuildAnotherNode(@TempDir Path directory) throws Exception {
    assumeTrue(Programs.present(), Programs.MISSING);
    try (HotshotNetwork hotshot = HotshotNetwork.single(directory, Availability.committee(1));
        Anvil l1 =
            Anvils.with("--slots-in-an-epoch", "1", "--block-time", "0.2", "--mixed-mining");
        L1Contracts contracts = Anvils.contracts(l1)) {
      Hash genesis = hotshot.genesis().hash();
      List<URI> providers = List.of(l1.url());
      String own = RollupContract.deployOperated(contracts, genesis, NAMESPACE, 1);
      String foreign = RollupContract.deployOperated(contracts, genesis, 5, 1);
      ListNode node = new ListNode();
      Adaptor.Builder builder =
          Adaptor.builder(genesis, hotshot.addresses(0), NAMESPACE, node)
              .storage(directory.resolve("outbox"))
              .payer(Anvil.MNEMONIC)
              .interval(Duration.ofMillis(100));
      assertRefused("is for namespace 5", builder.contract(foreign, providers));

      try (Adaptor adaptor = builder.contract(own, providers).start()) {
        assertRefused("another adaptor is using", builder);
        Set<Hash> sent = new HashSet<>();
        for (int length : new int[] {0, 32, 120_000}) {
          sent.add(adaptor.submit(Bytes.wrap(new byte[length])));
        }
        Eventually.until(
            "all are final",
            () ->
                node.executed.size() == 3
                    && adaptor.status().finalizedUntil() > node.executed.get(2).height()
                    && adaptor.status().isReady(),
            adaptor::status);
        assertEquals(
            sent, node.executed.stream().map(OrderedTransaction::hash).collect(Collectors.toSet()));
      }

      // A node with a position starts without asking L1.
      Adaptor misled = builder.contract(foreign, providers).start();
      try (misled) {
        Eventually.until(
            "the writer refuses",
            () ->
                misled.status().l1Problem().orElse("").matches("no batch .* is for namespace 5 .*"),
            misled::status);
      }
      assertEquals(Optional.of("the adaptor is closed"), misled.status().problem());

      ListNode rebuilt = new ListNode();
      for (int time = 0; time < 2; time++) {
        RollupContract.rebuild(l1.url(), own, rebuilt);
        assertEquals(node.executed, rebuilt.executed);
      }
      assertThrows(
          IllegalArgumentException.class, () -> RollupContract.rebuild(l1.url(), foreign, rebuilt));
    }
  }

  private static void assertRefused(String reason, Adaptor.Builder builder) {
    IOException error = assertThrows(IOException.class, builder::start);
    assertTrue(error.toString().contains(reason), error::toString);
  }
}
