package io.hotshot4j.state.internal.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.internal.typed.EarlierRules;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.typed.Counters;
import io.hotshot4j.state.typed.Table;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TypedTablesTest {
  private static final Table<Key, String> BOOK = Table.of("book", Key.class, String.class);
  private static final Counters<String> CASH = Counters.of("cash", String.class);

  private record Key(String market, long price) {}

  @Test
  void scansAreOrderedLazyAndStayWithinTheirPrefix() {
    List<Long> prices = List.of(Long.MIN_VALUE, -10L, -9L, -1L, 0L, 9L, 10L, Long.MAX_VALUE);
    List<String> markets = List.of("", "a", "ab", "a/", "a%2f", "é");
    inCall(state -> {
      markets.forEach(market -> prices.forEach(it -> BOOK.put(state, new Key(market, it), market)));
      Counters.of("books", Long.class).add(state, 1L, 1);

      assertEquals(48, BOOK.scan(state).count());
      for (String market : markets) {
        assertEquals(
            prices.stream().map(it -> Map.entry(new Key(market, it), market)).toList(),
            BOOK.scan(state, market).toList());
      }
      assertEquals(List.of(Long.MAX_VALUE, 10L), prices(BOOK.scanBackward(state, "a").limit(2)));
      assertEquals(
          List.of(10L, Long.MAX_VALUE), prices(BOOK.scanFrom(state, new Key("a", 10), "a")));
      assertEquals(
          List.of(-10L, Long.MIN_VALUE), prices(BOOK.scanBefore(state, new Key("a", -9), "a")));

      long before = state.workUsed();
      Key last = BOOK.scanBackward(state).findFirst().orElseThrow().getKey();
      // Rules 4 add a unit for each of the key's two slashes.
      assertEquals(EarlierRules.apply() ? 20 : 22, state.workUsed() - before);
      assertEquals(Optional.of("é"), BOOK.get(state, last));
      BOOK.delete(state, last);
      assertEquals(Optional.empty(), BOOK.get(state, last));
      assertThrows(IllegalArgumentException.class, () -> BOOK.scan(state, "a", 1L));
    });
  }

  @Test
  void countersConserveTheirSumAndWriteNothingWhenTheyThrow() {
    inCall(state -> {
      assertEquals(7, CASH.add(state, "a", 7));
      assertEquals(5, CASH.take(state, "a", 2));
      CASH.put(state, "full", Long.MAX_VALUE);
      CASH.move(state, "a", "a", 5);
      assertThrows(ArithmeticException.class, () -> CASH.move(state, "a", "full", 1));
      for (Runnable wrong :
          List.<Runnable>of(
              () -> CASH.add(state, "a", -1),
              () -> CASH.take(state, "a", -1),
              () -> CASH.take(state, "a", 6),
              () -> CASH.put(state, "a", -1L),
              () -> CASH.move(state, "a", "a", 6),
              () -> CASH.move(state, "a", "b", 6),
              () -> CASH.move(state, "b", "a", -1))) {
        assertThrows(IllegalArgumentException.class, wrong::run);
      }
      CASH.move(state, "a", "b", 5);
      assertEquals(
          List.of(Map.entry("b", 5L), Map.entry("full", Long.MAX_VALUE)),
          CASH.scan(state).toList());
    });
  }

  @Test
  void aReservedAmountStaysInItsCounterAndCannotBeTaken() {
    Counters<String> cash = Counters.reservable("cash", String.class);
    inCall(state -> {
      cash.add(state, "a", 10);
      cash.reserve(state, "a", 4);
      cash.reserve(state, "a", 3);
      for (Runnable wrong :
          List.<Runnable>of(
              () -> cash.take(state, "a", 4),
              () -> cash.move(state, "a", "b", 4),
              () -> cash.move(state, "a", "a", 4),
              () -> cash.reserve(state, "a", 4),
              () -> cash.reserve(state, "a", -1),
              () -> cash.release(state, "a", 8),
              () -> cash.release(state, "a", -1))) {
        assertThrows(IllegalArgumentException.class, wrong::run);
      }
      assertEquals(List.of(10L, 3L), List.of(CASH.value(state, "a"), cash.available(state, "a")));
      assertEquals(Optional.of(Bytes.ofUtf8("\"7\"")), state.get("cash_reserved/a"));

      cash.move(state, "a", "b", 3);
      cash.release(state, "a", 7);
      assertEquals(0, cash.take(state, "a", 7));
      assertEquals(List.of("cash/b"), state.scan("").map(it -> it.getKey().utf8()).toList());
      assertThrows(UnsupportedOperationException.class, () -> CASH.reserve(state, "b", 1));
    });
  }

  @Test
  void keysThatCouldCollideAreRefused() {
    record Nested(Key key) {}
    assertThrows(UnsupportedOperationException.class, () -> Counters.of("a", Nested.class));
    assertThrows(IllegalArgumentException.class, () -> Counters.of("cash/a", Long.class));
    assertThrows(IllegalArgumentException.class, () -> CASH.storeKey(Character.toString(0xd800)));
    for (String key : List.of("gold/a", "cash", "cash/a/b", "cash/%")) {
      assertThrows(
          IllegalArgumentException.class,
          () -> CASH.entry(Map.entry(Bytes.ofUtf8(key), CASH.values().encode(1L))));
    }
  }

  private static List<Long> prices(Stream<Map.Entry<Key, String>> entries) {
    return entries.map(it -> it.getKey().price()).toList();
  }

  private static void inCall(Consumer<Store> test) {
    new Chain(Chain.THIRD, Chain.NOTHING).inCall(test);
    new Chain(Chain.FOURTH, Chain.NOTHING).inCall(test);
  }
}
