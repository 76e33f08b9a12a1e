package io.hotshot4j.l1;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.LogSearch;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.harness.VirtualTime;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every seventh block has an event, which is its number. */
class LogSearchTest {
  private final VirtualTime time = new VirtualTime(TimedProvider.SEED);
  private final TimedProvider provider = new TimedProvider(time);
  private final Contract contract =
      new Contract(new L1Client(List.of(provider.rpc), time), EthereumAddress.ZERO);
  private JsonRpc.Exchange refusal = TimedProvider.error(200, -32602, "invalid params", "");
  private long limit = Long.MAX_VALUE;
  private int served;

  LogSearchTest() {
    provider.otherwise = this::answer;
  }

  @BeforeAll
  static void printSeed() {
    System.out.println("-Dl1.seed=" + TimedProvider.SEED);
  }

  private Http.Response answer(byte[] body) throws RpcException {
    try {
      Json request = Json.parse("the request", body);
      Json filter = request.field("params").items().getFirst();
      long from = filter.field("fromBlock").counter();
      long to = filter.field("toBlock").counter();
      if (to - from < limit) {
        served++;
        Object response = Map.of("id", request.field("id"), "result", events(from, to));
        return new Http.Response(200, Json.write(response));
      }
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    return refusal.post(body);
  }

  private static List<String> events(long from, long to) {
    return LongStream.rangeClosed(from, to)
        .filter(it -> it % 7 == 0)
        .mapToObj("%d"::formatted)
        .toList();
  }

  private static List<Object> plain(List<Json> events) {
    return events.stream().<Object>map(Json::plain).toList();
  }

  private LogSearch search(long to) {
    return LogSearch.oldestFirst(contract, List.of(Hash.ZERO), 0, to);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1   | 200 | -32602 | invalid params
          5   | 413 | -32614 | at most 5 blocks
          10  | 400 | -32600 | ask for fewer blocks
          37  | 200 | -32005 | limit exceeded
          50  | 200 | -32603 | the query timed out
          100 | 503 | 0      | <html>
          200 | 403 | 0      | no
          500 | 200 | 0      | {
          """)
  void anyRefusalOfARangeLosesNoEventAndCostsFewRequests(
      long blocks, int status, int code, String text) throws IOException {
    limit = blocks;
    refusal = TimedProvider.error(status, code, text, "");
    assertEquals(events(3, 700), plain(contract.logs(Hash.ZERO, 3, 700)));
    assertTrue(served <= 2 * 700 / limit + 10, served + " requests");
    assertTrue(time.nanoTime() < Duration.ofMinutes(3).toNanos());
  }

  @Test
  void aSearchFromTheNewestBlockStopsAtEachEvent() throws IOException {
    limit = 5;
    LogSearch search = LogSearch.newestFirst(contract, List.of(), 0, 104);
    for (long block = 98; block >= 0; block -= 7) {
      assertEquals(events(block, block), plain(search.nextFound()));
    }
    assertEquals(List.of(), search.nextFound());
  }

  @ParameterizedTest
  @CsvSource({"429,slow down", "502,<html>", "402,quota"})
  void anOutageIsReportedAndLeavesNoSmallRange(int status, String text) throws IOException {
    LogSearch search = search(49_999);
    List<Json> found = new ArrayList<>(search.next());
    provider.otherwise = TimedProvider.error(status, 0, text, "");
    assertTrue(assertThrows(RpcException.class, search::next).toString().contains("" + status));
    assertTrue(time.nanoTime() < Duration.ofSeconds(70).toNanos());
    provider.otherwise = this::answer;
    found.addAll(search.all());
    assertEquals(events(0, 49_999), plain(found));
    assertTrue(served < 20, served + " requests");
  }

  @Test
  void theRangeGrowsAgainWhenALimitEnds() throws IOException {
    limit = 5;
    LogSearch search = search(50_000);
    while (search.lowestUnread() < 100) {
      search.next();
    }
    limit = Long.MAX_VALUE;
    search.all();
    assertTrue(served < 60, served + " requests");
  }

  @Test
  void aLongSearchReportsItsProgress() throws Exception {
    limit = 5;
    List<String> lines = new ArrayList<>();
    LogSearch search = search(127).reportingTo(lines::add);
    while (search.hasNext()) {
      search.next();
      time.sleep(Duration.ofSeconds(1));
    }
    assertEquals(2, lines.size());
    assertTrue(
        lines.getFirst().endsWith("48 of 128 L1 blocks read, 5 in each request"), lines.getFirst());
  }
}
