package io.hotshot4j.runtime.internal.pool;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnTurnTest {
  /** Member 0 does not see payloads, and every leader drops what it forwards. */
  @ParameterizedTest
  @CsvSource({"9, 36", "18, 36", "31, 31"})
  void aMemberProposesWhatItKeepsForwardingInVain(int members, long expectedView) {
    List<PublicKey> keys =
        IntStream.range(0, members)
            .mapToObj(i -> new PublicKey(Bytes.ofUtf8("key " + (10 + i))))
            .toList();
    TransactionPool pool =
        new TransactionPool(
            PoolLimits.defaults(),
            Genesis.of(Committee.ofEqualStake(keys)),
            keys.stream().map(PublicKey::toPeerId).toList(),
            transaction -> 0,
            transaction -> Optional.empty(),
            false,
            true);
    pool.submit(Transaction.ofUtf8("dropped"));
    long view = 0;
    boolean proposed = false;
    while (!proposed && view < 10L * members) {
      boolean own = ++view % members == 0;
      pool.onNextProposer(new View(view), !own);
      pool.takeForwards();
      proposed = own && !pool.select(new View(view), Hash.ZERO, 10, 1_000).isEmpty();
    }
    assertEquals(expectedView, view);
  }
}
