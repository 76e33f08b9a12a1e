package io.hotshot4j.runtimesim.linear;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.wire.SignedRequest;
import io.hotshot4j.state.request.RequestException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A call takes 40 ms at the leader and again at the voters, so about 11 run in a second. */
@Tag("slow")
class OverloadTest extends TimedNetwork {
  private static final String CALL = "work 40";
  private static final int CAPACITY = 11;

  private final Map<String, Integer> answers = new TreeMap<>();

  private void offer(int seconds, int perSecond, int entries, String clients) {
    for (int i = 0; i < seconds * perSecond; i++) {
      wallet = clients.equals("wallets") ? newWallet(5 + (int) sequence) : wallet;
      var _ =
          (clients.equals("nodes") ? call(i % entries, CALL) : callAsWallet(i % entries, CALL))
              .whenComplete((_, failure) ->
                  answers.merge(
                      failure == null ? "done" : ((RequestException) failure).reason().name(),
                      1,
                      Integer::sum));
      pass(1_000 / perSecond);
    }
  }

  @ParameterizedTest
  @CsvSource({"4, wallets", "4, nodes", "1, one wallet"})
  void theExcessIsRefusedAndTheRestSucceeds(int entries, String clients) {
    start(1, 2);
    offer(45, 3 * CAPACITY, entries, clients);
    assertEquals(Set.of("done", "BUSY"), answers.keySet(), "seed " + SEED + ": " + answers);
    assertTrue(
        answers.getOrDefault("done", 0) > 0.9 * 45 * CAPACITY, "seed " + SEED + ": " + answers);
    pass(20_000);
    answers.clear();
    offer(1, 10 * CAPACITY, entries, clients);
    pass(20_000);
    assertEquals(Map.of("done", 10 * CAPACITY), answers, "a burst, seed " + SEED);
  }

  @ParameterizedTest
  @CsvSource({"0, false", "0, true", "4, false", "4, true"})
  void theCallsOfABurstThatCannotRunInTimeAreBusy(int entry, boolean isSignedByCaller) {
    startWith(entry);
    var calls =
        IntStream.range(0, 55 * CAPACITY)
            .mapToObj(_ -> isSignedByCaller ? callAsWallet(entry, CALL) : call(entry, CALL))
            .toList();
    pass(45_000);
    for (var each : calls) {
      String answer =
          each.handle((_, failure) -> (RequestException) failure)
              .thenApply(it -> it == null ? "done" : it.reason() + ", in doubt: " + it.isInDoubt())
              .getNow("none");
      answers.merge(answer, 1, Integer::sum);
    }
    assertEquals(
        Set.of("done", "BUSY, in doubt: " + isSignedByCaller),
        answers.keySet(),
        "seed " + SEED + ": " + answers);
    // The rest of an observer's batch needs a round trip after each block.
    double share = entry == 4 && !isSignedByCaller ? 0.5 : 0.8;
    assertTrue(
        answers.getOrDefault("done", 0) > share * 25 * CAPACITY, "seed " + SEED + ": " + answers);
  }

  @ParameterizedTest
  @CsvSource({"0, false", "0, true", "4, false", "4, true"})
  void aCallThatUrgentOnesKeepOutOfAllBlocksIsBusy(int entry, boolean isSignedByCaller) {
    hasPriorities = true;
    startWith(entry);
    floodWithUrgentCalls(5);
    var waiting = isSignedByCaller ? callAsWallet(entry, CALL) : call(entry, CALL);
    floodWithUrgentCalls(42);
    var failure = assertThrows(CompletionException.class, () -> waiting.getNow(null)).getCause();
    assertEquals(
        RequestException.Reason.BUSY,
        assertInstanceOf(RequestException.class, failure).reason(),
        "seed " + SEED);
  }

  private void floodWithUrgentCalls(int seconds) {
    for (int i = 0; i < seconds * 2 * CAPACITY; i++) {
      wallet = newWallet(6 + (int) sequence);
      var _ = callAsWallet(i % 4, CALL + " urgent");
      pass(500 / CAPACITY);
    }
  }

  /** Node 4 is an observer. */
  private void startWith(int entry) {
    if (entry == keys.size()) {
      keys.add(wallet.publicKey());
      wallet = newWallet(5);
    }
    start(1, 2);
  }

  @Test
  void aPeerThatForwardsWithoutALimitMakesNoCallTimeOut() {
    start(1, 2);
    for (int second = 0; second < 50; second++) {
      for (int i = 0; i < 3 * CAPACITY; i++) {
        SignedRequest.sign(
                genesis.domain(),
                newWallet(5 + (int) sequence),
                sequence++,
                expiry(),
                List.of(Transaction.ofUtf8(CALL)))
            .thenAccept(request -> nodes.get(3).engine().submit(request.encoded()));
      }
      offer(1, 1, 1, "wallets");
    }
    pass(41_000);
    answers.remove("BUSY");
    assertEquals(Set.of("done"), answers.keySet(), "seed " + SEED + ": " + answers);
  }
}
