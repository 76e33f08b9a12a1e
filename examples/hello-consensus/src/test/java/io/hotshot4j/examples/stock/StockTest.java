package io.hotshot4j.examples.stock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.LocalCluster;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.request.Applied;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.request.RequestException;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The calls in the guide, on four real nodes. */
@Timeout(120)
class StockTest {
  @Test
  void theGuidesCallsWork() throws Exception {
    try (var cluster = LocalCluster.start(4, new Stock())) {
      ReplicatedState<Long> node = cluster.node(0);
      ReplicatedState<Long> other = cluster.node(1);

      // snippet:execute
      Applied<Long> taken = node.execute(Transaction.ofUtf8("apples -2")).join();
      long left = taken.result();
      // end:execute
      assertEquals(8, left);

      // snippet:read
      long apples =
          other.read(Consistency.LINEARIZABLE, state -> state.getLong("stock/apples")).join();
      List<String> items =
          other
              .read(
                  Consistency.atLeast(taken.height()),
                  state -> state.scan("stock/").limit(100).map(e -> e.getKey().utf8()).toList())
              .join();
      // end:read
      assertEquals(8, apples);
      assertEquals(List.of("stock/apples"), items);

      // snippet:retry
      Request request = node.prepare(Transaction.ofUtf8("apples +5"));
      Bytes token = request.encoded(); // can be stored, or sent to another process
      Applied<Long> first = node.execute(request).join();
      Applied<Long> again = other.execute(Request.decode(token)).join(); // same height and result
      // end:retry
      assertEquals(13, first.result());
      assertEquals(first, again);

      var waiting = node.execute(Transaction.ofUtf8("pears -1"));
      var malformed = node.execute(Transaction.ofUtf8("pears"));
      Throwable refusal = assertThrows(CompletionException.class, malformed::join).getCause();
      assertEquals(
          RequestException.Reason.REFUSED,
          assertInstanceOf(RequestException.class, refusal).reason());
      other.execute(Transaction.ofUtf8("pears +3"));
      assertEquals(2, waiting.join().result());
    }
  }
}
