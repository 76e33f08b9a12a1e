package io.hotshot4j.l1;

import static io.hotshot4j.l1.TimedProvider.error;
import static io.hotshot4j.l1.TimedProvider.failing;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.FinalizedValue;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.harness.VirtualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** It is in this module because virtual time depends on the client's. */
class L1ClientTest {
  private static final String SEND = "eth_sendRawTransaction";

  private final VirtualTime time = new VirtualTime(TimedProvider.SEED);
  private final TimedProvider first = new TimedProvider(time);
  private final TimedProvider second = new TimedProvider(time);
  private final L1Client one = new L1Client(List.of(first.rpc), time);
  private final L1Client both = new L1Client(List.of(first.rpc, second.rpc), time);

  @BeforeAll
  static void printSeed() {
    System.out.println("-Dl1.seed=" + TimedProvider.SEED);
  }

  private long seconds() {
    return time.nanoTime() / 1_000_000_000;
  }

  private static long read(Rpc l1) throws IOException {
    return new Contract(l1, EthereumAddress.ZERO).number("block()");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          429 | 0      | slow down                           | true
          429 | 0      | {"error":"slow down"}               | true
          502 | 0      | <html>                              | true
          200 | -32005 | request rate exceeded               | true
          200 | 429    | over capacity                       | true
          200 | -32007 | 15/second request limit reached     | true
          200 | -32603 | oops                                | true
          200 | -32000 | header not found                    | true
          402 | 402    | daily quota used up                 | false
          200 | -39001 | Unknown block                       | false
          401 | 0      | no                                  | false
          200 | 0      | <html>                              | false
          200 | -32000 | historical state 0x1 is unavailable | false
          """)
  void aProvidersFailureIsOutlastedAndNeverBlamesTheContract(
      int status, int code, String text, boolean isRepeated) throws IOException {
    read(both);
    first.otherwise = error(status, code, text, "");
    first.requests = 0;
    assertThrows(RpcException.class, () -> read(one));
    assertEquals(isRepeated, first.requests > 1);
    assertTrue(first.requests < 40 && seconds() <= 30);
    both.call(SEND, "0x01");
    first.requests = 0;
    assertEquals(second.head(), read(both));
    assertEquals(0, first.requests);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"7|7", "60|60", "Tue, 14 Nov 2023 22:13:29 GMT|9", "-5|0", "soon|0"})
  void allThreadsObserveRetryAfter(String header, long expected) throws Exception {
    first.next.add(error(429, 0, "", header));
    FutureTask<Long> other = new FutureTask<>(one::head);
    time.start("other", other);
    time.sleep(Duration.ofMillis(1));
    one.head();
    assertEquals(expected, seconds());
    time.await(other, Duration.ofSeconds(1));
  }

  @Test
  void anEndlessRetryAfterNeitherBlocksNorLasts() throws Exception {
    first.next.add(error(429, 0, "", "9".repeat(400)));
    assertThrows(RpcException.class, one::head);
    assertThrows(RpcException.class, one::head);
    assertEquals(List.of(1, 0L), List.of(first.requests, seconds()));
    time.sleep(Duration.ofMinutes(2));
    one.head();
  }

  @Test
  void longRoundsFinishAtSixRequestsASecond() throws Exception {
    Map<Long, Integer> used = new TreeMap<>();
    first.otherwise =
        body ->
            used.merge(seconds(), 1, Integer::sum) > 6
                ? error(429, 0, "", "1").post(body)
                : first.answer(body);
    List<FutureTask<Long>> rounds =
        Stream.generate(() ->
                new FutureTask<>(() ->
                    one.fromOne(provider -> {
                      for (int i = 1; i < 40; i++) {
                        read(provider);
                      }
                      return read(provider);
                    })))
            .limit(3)
            .toList();
    rounds.forEach(round -> time.start("round", round));
    time.sleep(Duration.ofSeconds(22));
    for (FutureTask<Long> round : rounds) {
      time.await(round, Duration.ZERO);
    }
  }

  @Test
  void aVerdictIsNotRepeatedAndRemembersALostAttempt() throws IOException {
    both.head();
    first.otherwise = error(200, -32000, "nonce too low", "");
    first.next.add(error(429, 0, "", ""));
    assertFalse(
        assertThrows(RpcErrorException.class, () -> both.call(SEND, "0x")).mayHaveArrived());
    first.next.add(failing(RpcException.Kind.LOST));
    assertTrue(assertThrows(RpcErrorException.class, () -> both.call(SEND, "0x")).mayHaveArrived());
    assertEquals(0, second.requests);
    first.otherwise = error(200, 3, "execution reverted: rate limit", "");
    assertFalse(assertThrows(Contract.Refused.class, () -> read(one)).hasNoCode());
    assertEquals(0, seconds());
  }

  @Test
  void deadProvidersAndLimitedChecksEndQuickly() {
    first.otherwise = failing(RpcException.Kind.UNREACHABLE);
    second.otherwise = error(402, 402, "quota", "");
    assertTrue(
        assertThrows(RpcException.class, both::head).toString().matches(".*UNREACHABLE.*quota"));
    assertEquals(0, seconds());
    first.otherwise = error(429, 0, "", "20");
    assertTrue(
        assertThrows(
                    RpcException.class, () -> one.within(Duration.ofSeconds(5), L1ClientTest::read))
                .kind()
            == RpcException.Kind.TIMEOUT);
    assertEquals(5, seconds());
  }

  @Test
  void readsIncludeAReceiptUntilItsBlockIsGone() throws Exception {
    first.lag = () -> time.random().nextInt(10) < 3 ? 1 : 0;
    for (int i = 0; i < 50; i++) {
      time.sleep(Duration.ofSeconds(12));
      long mined = one.call("eth_getTransactionReceipt", "0x").field("blockNumber").counter();
      assertTrue(read(one) >= mined && one.head() >= mined);
    }
    first.lag = () -> 0;
    first.dropped = 20;
    long read = read(one);
    assertTrue(read <= first.head());
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 20, 100})
  void aProviderThatLagsIsNotTakenForAReorganization(int blocks) throws Exception {
    long seen = one.head();
    time.sleep(Duration.ofSeconds(16));
    first.lag = () -> blocks;
    String failure = assertThrows(RpcException.class, one::head).toString();
    assertTrue(failure.contains("but L1 has reached " + seen), failure);
    time.sleep(Duration.ofSeconds(12L * blocks));
    assertTrue(one.head() >= seen);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4, 100})
  void aProviderThatHasStoppedIsNotTakenForAReorganization(int blocks) throws Exception {
    long seen = one.head();
    first.lag = () -> first.head() - (seen - blocks);
    for (int hour = 0; hour < 2; hour++) {
      String failure = assertThrows(RpcException.class, one::head).toString();
      assertTrue(failure.contains("but L1 has reached " + seen), failure);
      time.sleep(Duration.ofHours(1));
    }
    first.lag = () -> 0;
    assertEquals(first.head(), one.head());
  }

  @Test
  void aProviderThatShowsNoBlockProvesNoReorganization() throws Exception {
    long seen = one.head();
    first.lag = () -> first.head() - (seen - 4);
    first.otherwise =
        body ->
            new String(body, UTF_8).contains("eth_getBlockByNumber")
                ? error(200, -32000, "header not found", "").post(body)
                : first.answer(body);
    String failure = assertThrows(RpcException.class, one::head).toString();
    assertTrue(failure.contains("but L1 has reached " + seen), failure);
  }

  @Test
  void oneNewBlockShowsAReorganizationHoweverLongAgo() throws Exception {
    one.head();
    first.dropped = 5;
    time.sleep(Duration.ofSeconds(12));
    long last = first.head();
    first.lag = () -> first.head() - last;
    time.sleep(Duration.ofHours(1));
    assertEquals(last, one.head());
  }

  @Test
  void aShortLagIsOutlastedAlsoAfterAPause() throws Exception {
    long seen = one.head();
    time.sleep(Duration.ofSeconds(25));
    first.lag = () -> 3;
    assertEquals(seen, one.head());
  }

  @Test
  void aMissingContractIsReportedWithTheAgeOfTheProvidersBlock() throws IOException {
    first.lag = () -> 5;
    assertEquals(
        "its latest block, 3195, is 60 s old; if the contract is newer, try again later",
        Contract.lagAdvice(one));
  }

  @Test
  void aBackEndMayLackTheBlockOfAReceiptForAWholeSlot() throws IOException {
    first.lag = () -> 1;
    long mined = one.call("eth_getTransactionReceipt", "0x").field("blockNumber").counter();
    assertEquals(mined, read(one));
  }

  @Test
  void aProviderThatStandsStillIsLeft() throws Exception {
    first.lag = () -> first.head() - TimedProvider.FIRST;
    read(both);
    time.sleep(Duration.ofSeconds(61));
    assertEquals(second.head(), read(both));
    both.head();
    both.prefer(0);
    assertEquals(second.head(), both.head());
  }

  @Test
  void aProviderWhoseFinalityStandsStillIsLeft() throws Exception {
    long stuck = both.readFinalized();
    for (int epoch = 1; epoch <= 2; epoch++) {
      time.sleep(Duration.ofSeconds(32 * 12));
      first.finalityDelay += 32;
      assertEquals(epoch == 1 ? stuck : stuck + 64, both.readFinalized());
    }
  }

  @Test
  void aStallOfFinalityDoesNotLeadToAFrozenProvider() throws Exception {
    long frozenAt = second.head();
    second.lag = () -> second.head() - frozenAt;
    second.finalityDelay = 32;
    long stuck = both.readFinalized();
    for (int epoch = 1; epoch <= 3; epoch++) {
      time.sleep(Duration.ofSeconds(32 * 12));
      first.finalityDelay += 32;
      assertEquals(stuck, both.readFinalized());
      assertEquals(first.head(), both.head());
    }
  }

  @Test
  void oneFalseAnswerDoesNotHideALaterStall() throws Exception {
    first.finalityDelay = 0;
    both.readFinalized();
    first.finalityDelay = 256;
    both.readFinalized();
    time.sleep(Duration.ofSeconds(2 * 32 * 12 - 1));
    first.finalityDelay += 32;
    second.finalityDelay = 128;
    assertEquals(second.head() - second.head() % 32 - 128, both.readFinalized());
  }

  @Test
  void finalityThatAdvancesCostsNoRequestToAnotherProvider() throws Exception {
    for (int minute = 0; minute < 30; minute++) {
      both.readFinalized();
      time.sleep(Duration.ofMinutes(1));
    }
    assertEquals(0, second.requests);
  }

  @Test
  void theChainThatHasTheContractCounts() throws IOException {
    first.chain = 5;
    assertTrue(assertThrows(Contract.Refused.class, () -> read(one)).hasNoCode());
    read(both);
    second.otherwise = failing(RpcException.Kind.TIMEOUT);
    assertTrue(
        assertThrows(RpcException.class, () -> read(both)).toString().contains("ID 5, not 1"));
  }

  @Test
  void aWalletFindsANewContractAlthoughItsFirstAnswersLag() throws IOException {
    Sender.wallet(one, Payer.of("11".repeat(32)));
    first.deployedIn = first.head();
    first.lag = () -> first.requests <= 2 ? 1 : 0;
    assertEquals(first.head(), read(one));
  }

  @Test
  void oneFalseHeadFailsNoReadOfAWallet() throws IOException {
    Sender.wallet(one, Payer.of("11".repeat(32)));
    first.lag = () -> first.requests == 1 ? -1_000_000 : 0;
    long block = read(one);
    assertEquals(first.head(), block);
  }

  @Test
  void oneFalseChainIdKeepsNoProviderOut() throws IOException {
    first.next.add(body -> {
      TimedProvider other = new TimedProvider(time);
      other.chain = 5;
      return other.answer(body);
    });
    read(both);
    first.otherwise = failing(RpcException.Kind.UNREACHABLE);
    read(both);
    second.otherwise = first.otherwise;
    first.otherwise = first::answer;
    read(both);
  }

  @ParameterizedTest
  @CsvSource({"200,-32602,greater than current height", "200,-32603,oops", "400,0,bad block"})
  void aFalseHeadIsForgottenHoweverItsBlockIsRefused(int status, int code, String text)
      throws IOException {
    first.lag = () -> -1_000_000;
    one.head();
    first.lag = () -> 0;
    first.next.add(first::answer);
    first.otherwise = error(status, code, text, "");
    assertEquals(first.head(), one.head());
  }

  @Test
  void aProviderThatStandsStillDoesNotEraseTheReadingsOfAnother() throws Exception {
    FinalizedValue<Long> value = new FinalizedValue<>();
    first.finalityDelay = 640;
    assertEquals(Optional.empty(), value.read(one, this::blockAt));
    value.read(second.rpc, _ -> Optional.of(1L));
    time.sleep(Duration.ofSeconds(640 * 12));
    assertEquals(Optional.of(TimedProvider.FIRST), value.read(one, this::blockAt));
  }

  private Optional<Long> blockAt(String block) throws IOException {
    Contract contract = new Contract(one, EthereumAddress.ZERO);
    return Optional.of(Contract.number(contract.read(block, "block()", new AbiWriter(), 1), 0));
  }

  @Test
  void aReadNeverMixesProviders() throws IOException {
    second.lag = () -> 2;
    assertEquals(
        0,
        both.<Long>fromOne(provider -> {
          long before = read(provider);
          first.otherwise = error(402, 0, "", "");
          return read(both) - before;
        }));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aFinalizedValueNeedsNoOldState(int fork) throws Exception {
    FinalizedValue<Long> value = new FinalizedValue<>();
    FinalizedValue.At<Long> at = this::blockAt;
    assertEquals(Optional.of(TimedProvider.FIRST - 64), value.read(one, at));
    first.finalityDelay = 640;
    for (int i = 0; i < 80; i++) {
      assertEquals(Optional.empty(), value.read(one, at));
      time.sleep(Duration.ofSeconds(8 * 12));
    }
    first.fork = fork;
    assertEquals(
        fork == 0 ? Optional.of(TimedProvider.FIRST) : Optional.empty(), value.read(one, at));
  }
}
