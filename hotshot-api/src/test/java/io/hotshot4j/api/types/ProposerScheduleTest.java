package io.hotshot4j.api.types;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProposerScheduleTest {
  private static Genesis genesis(long... stakes) {
    return Genesis.of(
        Committee.of(
            IntStream.range(0, stakes.length)
                .mapToObj(i -> new Member(new PublicKey(Bytes.ofUtf8("key " + i)), stakes[i]))
                .toList()));
  }

  private static List<Integer> firstLeaders(Genesis genesis) {
    ProposerSchedule schedule = ProposerSchedule.of(genesis);
    return IntStream.range(1, 9)
        .mapToObj(view -> schedule.leader(Epoch.FIRST, new View(view)).index())
        .toList();
  }

  /** The order is part of the protocol. */
  @Test
  void membersLeadInAFixedOrder() {
    assertEquals(List.of(1, 2, 0, 1, 2, 0, 1, 2), firstLeaders(genesis(5, 5, 5)));
    assertEquals(List.of(3, 1, 3, 2, 0, 3, 2, 3), firstLeaders(genesis(1, 2, 3, 4)));
  }

  @Test
  void theProposerFollowsFromTheViewAndNotFromTheHeight() {
    Genesis genesis = genesis(1, 1, 1, 1);
    Block block =
        Block.extending(genesis.block().leaf(), new View(7), Epoch.FIRST, genesis.header());
    assertEquals(
        new Proposer(3, genesis.committee().member(3).key()),
        ProposerSchedule.of(genesis).proposer(block));
  }

  @Test
  void theGenesisBlockAndUnknownEpochsHaveNoProposer() {
    Genesis genesis = genesis(1, 1);
    ProposerSchedule schedule = ProposerSchedule.of(genesis);
    assertThrows(IllegalArgumentException.class, () -> schedule.proposer(genesis.block()));
    assertThrows(
        IllegalArgumentException.class, () -> schedule.leader(Epoch.FIRST.next(), new View(1)));
  }
}
