package io.hotshot4j.examples.l2adaptor.writer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.support.internal.l1.FinalityPoller;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RollupReaderTest {
  /** Every block has two parts. */
  private static FinalityPoller of(ScriptedL1... providers) {
    return new FinalityPoller(
        io.hotshot4j.support.internal.l1.L1Client.open(
            Stream.of(providers).map(ScriptedL1::url).toList()),
        Optional.empty(),
        new RollupReader(ScriptedL1.ROLLUP, height -> 2));
  }

  private static long poll(FinalityPoller settlement) throws InterruptedException {
    settlement.poll();
    assertEquals("", settlement.problem());
    return settlement.finalizedUntil();
  }

  @Test
  void onlyTheFinalizedBlockCountsAndAPollIsOneCall() throws IOException, InterruptedException {
    try (ScriptedL1 l1 = new ScriptedL1()) {
      FinalityPoller settlement = of(l1);
      l1.view("latest", "sequencedUntil()", 9);
      assertEquals(0, poll(settlement), "the deployment is not finalized yet");
      l1.view("finalized", "sequencedUntil()", 5);
      l1.methods.clear();
      assertEquals(5, poll(settlement));
      assertEquals(List.of("eth_call"), l1.methods);
    }
  }

  @Test
  void aBlockOfPhase1CountsWithItsLastPart() throws IOException, InterruptedException {
    try (ScriptedL1 l1 = new ScriptedL1()) {
      FinalityPoller settlement = of(l1);
      l1.view("latest", "operator()", 1);
      l1.view("finalized", "nextBatch()", 5, 1);
      assertEquals(5, poll(settlement));
      l1.view("finalized", "nextBatch()", 5, 2);
      assertEquals(6, poll(settlement));
    }
  }

  @Test
  void aFailingOrLaggingProviderDoesNoHarm() throws IOException, InterruptedException {
    try (ScriptedL1 bad = new ScriptedL1();
        ScriptedL1 good = new ScriptedL1()) {
      FinalityPoller settlement = of(bad, good);
      bad.errors.put("eth_call", "-39001 Unknown block at " + bad.url());
      good.view("finalized", "sequencedUntil()", 5);
      assertEquals(5, poll(settlement));

      good.errors.putAll(bad.errors);
      settlement.poll();
      assertTrue(settlement.problem().contains("Unknown block"), settlement.problem());
      assertFalse(settlement.problem().contains(ScriptedL1.API_KEY), settlement.problem());

      bad.errors.clear();
      bad.view("finalized", "sequencedUntil()", 3);
      assertEquals(5, poll(settlement));
    }
  }
}
