package io.hotshot4j.examples.evmnode.settlement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.ethereum.JsonRpcClient;
import io.hotshot4j.examples.l2adaptor.cli.L1Arguments;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.support.internal.ethereum.AbiWriter;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

class SettledHeightsTest {
  private static final Hash GENESIS = Hash.parse("0x" + "11".repeat(32));
  private static final Hash ROOT = Hash.parse("0x" + "22".repeat(32));
  private static final long TIME = 1234;

  private final List<Long> settled = new ArrayList<>();
  private final List<Long> found = new ArrayList<>();
  private Hash genesisOnL1 = GENESIS;
  private LongFunction<Optional<SettledHeights.Own>> chain =
      height -> height <= 9 ? Optional.of(new SettledHeights.Own(TIME, ROOT)) : Optional.empty();

  @Test
  void onlyTheFinalizedL1BlockCounts() throws IOException {
    read(state(5, TIME, ROOT), 4);
    assertEquals(List.of(5L), settled);
    assertEquals(settled, found);
  }

  @Test
  void nothingIsReportedWithoutANewerState() throws IOException {
    read(new AbiWriter(), 0); // The deployment is not finalized yet.
    read(state(0, 0, Hash.ZERO), 0);
    read(state(5, TIME, ROOT), 5);
    assertEquals(List.of(), settled);
    assertEquals(List.of(), found);
  }

  @Test
  void aStateThatThisNodeHasNotDecidedIsRefused() {
    assertRefused("has not reached", state(10, TIME, ROOT));
    assertRefused("has another chain", state(5, TIME + 1, ROOT));
    assertRefused("has another chain", state(5, TIME, Hash.ZERO));
    assertRefused("out of range", state(-1, TIME, ROOT));
  }

  @Test
  void theLightClientOfAnotherNetworkIsRefused() {
    genesisOnL1 = ROOT;
    assertRefused("belongs to the network with genesis " + ROOT, state(5, TIME, ROOT));
  }

  @Test
  void aLaggingQueryDatabaseIsAnOrdinaryFailure() {
    chain =
        height -> {
          throw new QueryException("no such block");
        };
    assertRefused("no such block", state(5, TIME, ROOT));
  }

  private void assertRefused(String reason, AbiWriter state) {
    String message = assertThrows(IOException.class, () -> read(state, 0)).toString();
    assertTrue(message.contains(reason), message);
    assertEquals(List.of(), settled);
    assertEquals(List.of(), found);
  }

  private static AbiWriter state(long height, long time, Hash root) {
    return new AbiWriter().number(1).number(height).number(time).word(root);
  }

  private void read(AbiWriter finalized, long known) throws IOException {
    try (Server l1 =
        Server.provider(
            request -> Map.of("result", "0x" + answer(request, finalized).toBytes().toHex()))) {
      new SettledHeights(
              EthereumAddress.ZERO, GENESIS, chain, height -> settled.add(height.value()))
          .read(new JsonRpcClient(l1.url(), L1Arguments.TIMEOUT), known, found::add);
    }
  }

  private AbiWriter answer(JsonNode request, AbiWriter finalized) {
    if (request.at("/params/0/data").asText().endsWith(AbiWriter.selector("genesis()").toHex())) {
      return new AbiWriter().word(genesisOnL1);
    }
    return request.at("/params/1").asText().equals("finalized") ? finalized : state(9, TIME, ROOT);
  }
}
