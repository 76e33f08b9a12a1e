package io.hotshot4j.examples.accounts;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A leader may propose a transfer again, whatever the pools remember. */
class ReplayTest {
  private static final Map<String, Long> BALANCES = Map.of("alice", 100L, "bob", 0L);
  private static final StateRef INITIAL = StateRef.of(Accounts.initialState(BALANCES));
  private static final Transaction TRANSFER = Transaction.ofUtf8("alice 1 bob 10");

  private final Accounts accounts = new Accounts(BALANCES);

  private Verdict validate(StateRef parent, Transaction... transactions) {
    Committee committee = Committee.ofEqualStake(List.of(new PublicKey(Bytes.ofUtf8("key"))));
    Payload payload = Payload.of(List.of(transactions));
    return accounts
        .validate(new ProposedBlock(Genesis.of(committee).block(), payload, parent))
        .toCompletableFuture()
        .join();
  }

  @Test
  void aTransferIsInvalidInALaterBlock() {
    StateRef after = assertInstanceOf(Verdict.Accepted.class, validate(INITIAL, TRANSFER)).state();
    assertInstanceOf(Verdict.Rejected.class, validate(after, TRANSFER));
  }

  @Test
  void aTransferIsInvalidTwiceInOneBlock() {
    assertInstanceOf(Verdict.Rejected.class, validate(INITIAL, TRANSFER, TRANSFER));
  }
}
