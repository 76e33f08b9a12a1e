package io.hotshot4j.examples.sequencer.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.query.SampleChain;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Times are in milliseconds, and the node starts at 100 seconds. */
class DecidedBlocksTest {
  private Leaf tip = new SampleChain().next().block().leaf();
  private final DecidedBlocks blocks = new DecidedBlocks(100_000);

  private void decide(long proposedAt, long now) {
    Hash any = tip.commitment();
    var header = new BlockHeader(any, 1, 1, any, proposedAt, any, Bytes.EMPTY);
    Block block = Block.extending(tip, tip.view().next(), tip.epoch(), header);
    tip = block.leaf();
    blocks.add(block, null, now);
  }

  /** Returns each second, with its transactions and its latency. */
  private List<String> seconds(long now) {
    return blocks.seconds(now).stream()
        .map(it -> it.second() + ": " + it.transactions() + " in " + it.slowestMillis())
        .toList();
  }

  @Test
  void secondsAddUpAndOldOnesGo() {
    for (int i = 0; i < 20; i++) {
      decide(100_000 + i, 100_100 + 2 * i);
    }
    decide(101_000, 101_050);
    assertEquals(List.of("100: 20 in 119", "101: 1 in 50"), seconds(102_000));
    assertEquals(List.of("101: 1 in 50"), seconds(221_000));
    assertEquals(
        tip.height().value(), blocks.blocks(_ -> -1).getFirst().height(), "the newest first");
  }

  @Test
  void blocksFromBeforeTheStartCountWhenTheyWereProposed() {
    decide(97_000, 101_000);
    decide(98_000, 101_001);
    decide(102_000, 102_040);
    assertEquals(List.of("97: 1 in 0", "98: 1 in 0", "102: 1 in 40"), seconds(103_000));
  }

  @Test
  void soDoAllBlocksThatARunningNodeHasMissed() {
    decide(100_000, 100_040);
    List.of(101_000L, 110_000L, 120_000L, 129_000L).forEach(time -> decide(time, 130_000));
    decide(131_000, 131_040);
    assertEquals(
        List.of(
            "100: 1 in 40",
            "101: 1 in 0",
            "110: 1 in 0",
            "120: 1 in 0",
            "129: 1 in 0",
            "131: 1 in 40"),
        seconds(132_000));
  }

  /** Without commit votes, a block is decided when the second block after it is proposed. */
  @Test
  void aSlowNetworkKeepsItsLatency() {
    for (long time = 100_000; time <= 130_000; time += 10_000) {
      decide(time, time + 20_000);
    }
    assertEquals(
        List.of("120: 1 in 20000", "130: 1 in 20000", "140: 1 in 20000", "150: 1 in 20000"),
        seconds(151_000));
  }
}
