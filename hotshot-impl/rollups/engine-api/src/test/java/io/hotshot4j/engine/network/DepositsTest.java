package io.hotshot4j.engine.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.engine.scripted.ToyBlock;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.L1Source;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Crashes in a network in which every leader has a batch with the next deposit. */
@Tag("slow")
class DepositsTest {
  private static final Bytes INBOX = Bytes.ofHex("1b".repeat(20));

  private static L1Source endless(Genesis genesis) {
    return (parent, _) -> {
      long next = parent.map(L1Position::next).orElse(0L);
      L1Batch batch =
          new L1Batch(
              INBOX,
              new L1Block(next + 1, Hash.ZERO, 0),
              next,
              List.of(new L1Message(next, INBOX, 0, next + 1, INBOX)));
      SortedMap<Integer, Signature> signatures = new TreeMap<>();
      for (int i = 0; i < 3; i++) {
        var signed =
            Ed25519.signer(Ed25519.insecureKeyPair(i)).sign(batch.statement(genesis.domain()));
        signatures.put(i, signed.toCompletableFuture().join());
      }
      return Optional.of(new L1Entry(batch, signatures));
    };
  }

  @Test
  void eachDepositIsMintedOnceAndInOrder() {
    try (Network network =
        new Network(
            Settings.mixed(), Genesis.DEFAULT_MAX_BLOCK_BYTES, it -> Optional.of(endless(it)))) {
      network.awaitBlocks(network.members, 4);
      Fault.MEMBER_IS_KILLED.inject(network, network.member(0), Step.NEW_PAYLOAD, true);
      Fault.CLIENT_IS_WIPED.inject(network, network.member(1), Step.DECIDE, false);
      Fault.ALL_ARE_KILLED.inject(network, network.member(2), Step.DECIDE, true);
      network.member(3).replays = true;
      network.member(3).restart();
      network.awaitRecovery(network.members);

      for (Member member : network.members) {
        List<ToyBlock> chain = member.client.chain();
        for (ToyBlock block : chain.subList(1, chain.size())) {
          assertEquals(
              List.of("0x" + Long.toHexString(block.number())),
              block.payload().path("withdrawals").findValuesAsString("amount"));
        }
      }
    }
  }
}
