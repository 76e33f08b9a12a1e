package io.hotshot4j.state.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A table beside a sorted map with the same rows, against which it checks every kind of scan. */
public final class TableModel<K> {
  /**
   * The characters at which the order of keys and that of their bytes part, and their neighbors.
   */
  private static final List<String> PIECES =
      List.of(
          "a",
          "a",
          "a",
          "\0",
          " ",
          "$",
          "%",
          "%2f",
          "%25",
          "&",
          "-",
          ".",
          "/",
          "0",
          "2",
          "f",
          "é",
          "\ud7ff",
          "\ue000",
          "\uffff",
          "\ud800\udc00",
          "\udbff\udfff");

  public record Owed(String party, long number) {}

  record Path(String first, String second, String third) {}

  enum Kind {
    A_B,
    A,
    A0
  }

  record Mixed(Kind kind, Bytes data, int number, String name, boolean flag) {}

  record Plain(Kind kind, Bytes data, Account account, BigInteger amount, Instant time) {}

  public final Table<K, Long> table;
  public final NavigableMap<K, Long> rows;
  private final Function<Random, K> keys;

  /** Lists all components of a key but the last. */
  private final Function<K, List<Object>> leading;

  private TableModel(
      String name,
      Class<K> type,
      Comparator<K> order,
      Function<Random, K> keys,
      Function<K, List<Object>> leading) {
    this.table = Table.of(name, type, Long.class);
    this.rows = new TreeMap<>(order);
    this.keys = keys;
    this.leading = leading;
  }

  /** Returns empty models for all types of keys. Their tables are neighbors in the store. */
  public static List<TableModel<?>> all() {
    return List.of(
        new TableModel<>(
            "t", String.class, Comparator.naturalOrder(), TableModel::text, _ -> List.of()),
        owed(),
        new TableModel<>(
            "t0",
            Path.class,
            Comparator.comparing(Path::first)
                .thenComparing(Path::second)
                .thenComparing(Path::third),
            random -> new Path(text(random), text(random), text(random)),
            key -> List.of(key.first(), key.second())),
        new TableModel<>(
            "t-",
            Mixed.class,
            Comparator.comparing((Mixed it) -> it.kind().name())
                .thenComparing(Mixed::data)
                .thenComparing(Mixed::number)
                .thenComparing(Mixed::name)
                .thenComparing(Mixed::flag),
            random ->
                new Mixed(
                    kind(random),
                    bytes(random, random.nextInt(2)),
                    random.nextInt(-1, 1),
                    text(random),
                    random.nextBoolean()),
            key -> List.of(key.kind(), key.data(), key.number(), key.name())),
        new TableModel<>(
            "t_",
            Plain.class,
            Comparator.comparing((Plain it) -> it.kind().name())
                .thenComparing(Plain::data)
                .thenComparing(it -> it.account().bytes())
                .thenComparing(Plain::amount)
                .thenComparing(Plain::time),
            random ->
                new Plain(
                    kind(random),
                    bytes(random, random.nextInt(2)),
                    new Account(Bytes.wrap(new byte[random.nextBoolean() ? 20 : 32])),
                    BigInteger.ONE.shiftLeft(List.of(0, 62, 63, 255).get(random.nextInt(4))),
                    Instant.ofEpochMilli(random.nextLong(-1L << 45, 1L << 47))),
            key -> List.of(key.kind(), key.data(), key.account(), key.amount())));
  }

  public static TableModel<Owed> owed() {
    List<Long> numbers = List.of(Long.MIN_VALUE, -10L, -9L, 0L, 9L, 10L, Long.MAX_VALUE);
    return new TableModel<>(
        "t-owed",
        Owed.class,
        Comparator.comparing(Owed::party).thenComparing(Owed::number),
        random -> new Owed(text(random), numbers.get(random.nextInt(numbers.size()))),
        key -> List.of(key.party()));
  }

  private static String text(Random random) {
    StringBuilder text = new StringBuilder();
    for (int left = random.nextInt(4); left > 0; left--) {
      if (random.nextInt(12) == 0) {
        int any = random.nextInt(Character.MAX_CODE_POINT + 1);
        text.appendCodePoint(any >> 11 == 0x1b ? 'x' : any); // No surrogate.
      } else {
        text.append(PIECES.get(random.nextInt(PIECES.size())));
      }
    }
    return text.toString();
  }

  private static Kind kind(Random random) {
    return Kind.values()[random.nextInt(Kind.values().length)];
  }

  private static Bytes bytes(Random random, int length) {
    byte[] bytes = new byte[length];
    for (int i = 0; i < length; i++) {
      bytes[i] = (byte) (random.nextBoolean() ? 0 : 0xff);
    }
    return Bytes.wrap(bytes);
  }

  /** Puts or deletes a random row. */
  public void write(Store state, Random random) {
    K key = key(random);
    if (random.nextInt(4) == 0) {
      rows.remove(key);
      table.delete(state, key);
    } else {
      long value = random.nextLong(1000);
      rows.put(key, value);
      table.put(state, key, value);
    }
  }

  /** Fills the map from the store's own scan, whose order does not matter. */
  public void load(StateView state) {
    state
        .scan(table.storePrefix())
        .map(table::entry)
        .forEach(it -> rows.put(it.getKey(), it.getValue()));
  }

  /** Returns a key, which is often that of a row. */
  private K key(Random random) {
    K key = keys.apply(random);
    return random.nextInt(3) == 0 ? Optional.ofNullable(rows.ceilingKey(key)).orElse(key) : key;
  }

  /** Checks each kind of scan, with a random bound and random leading components. */
  public void checkScans(StateView state, Random random) {
    K bound = key(random);
    List<Object> all = leading.apply(random.nextBoolean() ? bound : key(random));
    List<Object> first = all.subList(0, random.nextInt(all.size() + 1));
    Predicate<K> matches = key -> leading.apply(key).subList(0, first.size()).equals(first);
    Object[] given = first.toArray();
    check(rows, matches, table.scan(state, given));
    check(rows.reversed(), matches, table.scanBackward(state, given));
    check(rows.tailMap(bound, true), matches, table.scanFrom(state, bound, given));
    check(rows.headMap(bound, false).reversed(), matches, table.scanBefore(state, bound, given));

    // As the HTTP API scans: with a prefix that may end anywhere, and a stored key as the bound.
    Bytes whole = table.storeKey(key(random));
    Bytes prefix = whole.slice(0, random.nextInt(table.storePrefix().length(), whole.length() + 1));
    Predicate<K> starts = key -> table.storeKey(key).toHex().startsWith(prefix.toHex());
    Optional<Bytes> cursor = Optional.of(table.storeKey(bound));
    check(
        rows.tailMap(bound, true),
        starts,
        table.storeEntries(state, prefix, cursor, false).map(table::entry));
    check(
        rows.headMap(bound, false).reversed(),
        starts,
        table.storeEntries(state, prefix, cursor, true).map(table::entry));
  }

  private void check(Map<K, Long> range, Predicate<K> keys, Stream<Map.Entry<K, Long>> scan) {
    assertEquals(
        range.entrySet().stream().filter(it -> keys.test(it.getKey())).toList(), scan.toList());
  }

  /** Checks that a scan sees the writes to the keys that it has not reached. */
  public void checkWritesDuringAScan(Store state, Random random) {
    boolean isBackward = random.nextBoolean();
    NavigableMap<K, Long> order = isBackward ? rows.reversed() : rows;
    var scan = (isBackward ? table.scanBackward(state) : table.scan(state)).iterator();
    for (var next = order.firstEntry(); next != null; next = order.higherEntry(next.getKey())) {
      assertEquals(next, scan.next());
      for (K near : order.tailMap(next.getKey(), true).keySet().stream().limit(3).toList()) {
        if (random.nextInt(8) == 0) {
          rows.remove(near);
          table.delete(state, near);
        }
      }
      if (random.nextBoolean()) {
        write(state, random);
      }
    }
    assertFalse(scan.hasNext());
  }
}
