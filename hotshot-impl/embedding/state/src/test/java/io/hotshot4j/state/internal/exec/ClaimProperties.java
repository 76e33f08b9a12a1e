package io.hotshot4j.state.internal.exec;

import static io.hotshot4j.state.internal.app.Script.address;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.MerklePath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

/** Random deposits, refunds, withdrawals and rollbacks. */
class ClaimProperties {
  private static final List<String> ENDINGS =
      List.of("", "", "", "; boom", "; keep; pay 1 1; boom", "; keep; later", "; never");

  @Property(tries = 20)
  @Tag("slow")
  void everyClaimLeadsToTheRootThatTheAccountHadAtItsCount(@ForAll long seed) {
    Random random = new Random(seed);
    Chain chain = new Chain(Chain.SECOND, new Teller());
    // Each block appends at most one withdrawal, so the root at every count is in some state.
    Map<Long, Bytes> roots = new HashMap<>();
    long deposited = 0;
    for (int block = 0; block < 70; block++) {
      int party = 1 + random.nextInt(3);
      String ending = ENDINGS.get(random.nextInt(ENDINGS.size()));
      String payment = "pay %d %d".formatted(party, random.nextInt(40));
      if (block == 0 || random.nextInt(3) == 0) {
        long gwei = 1 + random.nextInt(100);
        deposited += gwei;
        chain.deposit(address(party), gwei, payment + ending);
        chain.block();
      } else {
        chain.run(payment + ending, "-");
      }
      Bytes stored = chain.state.get(KeySpace.ACCOUNT.prefix()).orElseThrow();
      Bytes root = stored.slice(16, Hash.LENGTH);
      assertEquals(root, roots.computeIfAbsent(stored.slice(8, 8).toLong(), _ -> root));
    }

    BridgeLedger account = BridgeLedger.of(chain.state);
    List<Withdrawal> all =
        IntStream.rangeClosed(1, 3)
            .boxed()
            .flatMap(party -> account.withdrawals(address(party), 0))
            .toList();
    assertEquals(account.count(), all.size());
    assertEquals(deposited, account.held() + all.stream().mapToLong(Withdrawal::gwei).sum());
    for (Withdrawal each : all) {
      for (long count = each.index() + 1; count <= all.size(); count++) {
        Claim claim = account.claim(each.index(), count);
        assertEquals(each, claim.withdrawal());
        Hash leaf = BlockTree.leafHash(each.commitment());
        Hash root = MerklePath.root(leaf, each.index(), count, claim.path()).orElseThrow();
        assertEquals(roots.get(count), Bytes.wrap(root.toByteArray()));
      }
    }
  }
}
