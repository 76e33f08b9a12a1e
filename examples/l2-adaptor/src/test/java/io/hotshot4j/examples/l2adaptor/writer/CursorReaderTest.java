package io.hotshot4j.examples.l2adaptor.writer;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.adaptor.internal.CursorReader;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.l1.FinalityPoller;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CursorReaderTest {
  /** Every block has two parts. */
  private static FinalityPoller of(ScriptedL1... providers) {
    return new FinalityPoller(
        io.hotshot4j.ethereum.internal.l1.L1Client.open(
            Stream.of(providers).map(ScriptedL1::url).toList()),
        Optional.empty(),
        new CursorReader(ScriptedL1.ROLLUP, _ -> 2));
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
  void withoutOldStateAReadingOfTheHeadCountsOnceItsBlockIsFinal() throws Exception {
    Pruning l1 = new Pruning();
    CursorReader reader = new CursorReader(ScriptedL1.ROLLUP, _ -> 2);
    List<Long> found = new ArrayList<>();
    for (l1.head = 300; l1.head <= 600; l1.head += 100) {
      reader.read(l1, 0, found::add);
    }
    assertEquals(List.of(0L, 0L, 300L, 400L), found);
    l1.fork++;
    reader.read(l1, 400, height -> assertEquals(0, height, "the block that was read is gone"));
  }

  /**
   * Has only its head's state, in which the cursor is the block's number. Finality is 150 behind.
   */
  private static final class Pruning implements Rpc {
    long head;
    long fork;

    @Override
    public Json call(String method, @Nullable Object... parameters) throws RpcException {
      if (method.equals("eth_blockNumber")) {
        return json(Json.quantity(head));
      }
      if (method.equals("eth_getBlockByNumber")) {
        long number = number(parameters[0]);
        return json(
            Map.of(
                "number",
                Json.quantity(number),
                "hash",
                "0x%032x%032x".formatted(fork, number),
                "timestamp",
                "0x1"));
      }
      if (number(parameters[1]) != head) {
        throw new RpcErrorException("pruned", -32_000, "missing trie node", json("0x"));
      }
      boolean isOperator =
          String.valueOf(parameters[0]).contains(AbiWriter.selector("operator()").toHex());
      return json("0x%064x".formatted(isOperator ? 0 : head));
    }

    private long number(@Nullable Object block) {
      return switch (String.valueOf(block)) {
        case "latest" -> head;
        case "finalized" -> head - 150;
        default -> Long.decode(String.valueOf(block));
      };
    }

    private static Json json(Object value) {
      return assertDoesNotThrow(() -> Json.parse("the response", Json.write(value)));
    }

    @Override
    public URI server() {
      return URI.create("http://l1.invalid");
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
