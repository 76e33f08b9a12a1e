package io.hotshot4j.examples.accounts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The book's recipe for a builder, offered an early, a malformed and two valid transfers. */
class BuildTest {
  private static final Map<String, Long> BALANCES = Map.of("alice", 100L, "bob", 0L);
  private static final List<Transaction> PENDING =
      Stream.of("alice 9 bob 1", "malformed", "alice 1 bob 1", "alice 2 bob 1")
          .map(Transaction::ofUtf8)
          .toList();

  private record Stamp(Duration targetTime, List<Transaction> reported) implements BlockStamp {
    @Override
    public long timestampMillis() {
      return 0;
    }

    @Override
    public Proposer proposer() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void reportFailure(Transaction transaction, Throwable cause) {
      reported.add(transaction);
    }
  }

  private static List<Transaction> build(Stamp stamp) {
    Block parent = Genesis.of(Committee.ofEqualStake(List.of(PublicKey.parse("01")))).block();
    StateRef state = StateRef.of(Accounts.initialState(BALANCES));
    var context =
        new BuildContext(new View(1), parent, state, PENDING, 10, 1_000, Duration.ofDays(2));
    BlockDraft draft = new Accounts(BALANCES).build(context, stamp).toCompletableFuture().join();
    return draft.payload().transactions();
  }

  @Test
  void leavesOutWhatCannotRunAndReportsOnlyWhatThrows() {
    Stamp stamp = new Stamp(Duration.ofDays(1), new ArrayList<>());
    assertEquals(PENDING.subList(2, 4), build(stamp));
    assertEquals(List.of(PENDING.get(1)), stamp.reported());
  }

  @Test
  void takesOneTransactionWhenTheTimeIsUp() {
    assertEquals(List.of(PENDING.get(2)), build(new Stamp(Duration.ZERO, new ArrayList<>())));
  }
}
