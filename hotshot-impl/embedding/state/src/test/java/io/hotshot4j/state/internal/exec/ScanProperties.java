package io.hotshot4j.state.internal.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.Store;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

/** Scans in both directions, amid writes and rollbacks. */
class ScanProperties {
  private static final byte[] ALPHABET = {0, 1, 16, -1};

  private static Bytes key(Random random, int longest) {
    byte[] key = new byte[random.nextInt(longest + 1)];
    for (int i = 0; i < key.length; i++) {
      key[i] = ALPHABET[random.nextInt(ALPHABET.length)];
    }
    return Bytes.wrap(key);
  }

  @Property(tries = 150)
  @Tag("slow")
  void scansAgreeWithASortedMap(@ForAll long seed) {
    Random random = new Random(seed);
    TreeMap<Bytes, Bytes> model = new TreeMap<>();
    Chain chain =
        new Chain(
            Chain.FIRST,
            (state, _, _) -> {
              Map<Bytes, Bytes> before = new TreeMap<>(model);
              for (int i = 0; i < 25; i++) {
                write(random, state, model);
                scan(random, state, model);
              }
              if (random.nextInt(3) > 0) {
                return Outcome.done("");
              }
              model.clear();
              model.putAll(before);
              return Outcome.never("");
            });
    for (int block = 0; block < 4; block++) {
      chain.run("", "", "", "").forEach(result -> assertNull(result.thrown()));
    }
  }

  private static void write(Random random, Store state, Map<Bytes, Bytes> model) {
    Bytes key = key(random, 3);
    Bytes value = Bytes.ofLong(random.nextLong());
    state.put(key, value);
    model.put(key, value);
  }

  /** Writes and deletes between the steps of the scan. */
  private static void scan(Random random, Store state, TreeMap<Bytes, Bytes> model) {
    Bytes prefix = key(random, 1);
    Bytes bound = key(random, 3);
    int kind = random.nextInt(3);
    var actual =
        (kind == 0
                ? state.scan(prefix, bound)
                : kind == 1 ? state.scanBackward(prefix, bound) : state.scanBackward(prefix))
            .iterator();
    NavigableMap<Bytes, Bytes> rest =
        kind == 0
            ? model.tailMap(bound, true)
            : (kind == 1 ? model.headMap(bound, false) : model).descendingMap();
    for (int left = random.nextInt(8); left > 0; left--) {
      Optional<Map.Entry<Bytes, Bytes>> expected =
          rest.entrySet().stream()
              .filter(it -> it.getKey().toHex().startsWith(prefix.toHex()))
              .findFirst();
      assertEquals(expected, actual.hasNext() ? Optional.of(actual.next()) : Optional.empty());
      if (expected.isEmpty()) {
        return;
      }
      Bytes key = expected.get().getKey();
      rest = rest.tailMap(key, false);
      if (random.nextInt(3) == 0) {
        state.delete(key);
        model.remove(key);
      } else if (random.nextInt(4) == 0) {
        write(random, state, model);
      }
    }
  }

  /** As in release 3, whose blocks must give the same state. */
  @Example
  void exhaustedScanSeesLaterWritesOnlyIfNoKeyFollowsItsPrefix() {
    for (String following : List.of("none", "written", "deleted")) {
      Chain chain =
          new Chain(
              Chain.FIRST,
              (state, _, _) -> {
                if (!following.equals("none")) {
                  state.putLong("bid", 1);
                }
                state.delete("ask/b");
                if (following.equals("deleted")) {
                  state.delete("bid");
                  assertEquals(0, state.scan("").count());
                }
                var asks = state.scan("ask/").iterator();
                assertFalse(asks.hasNext());
                state.putLong("ask/a", 1);
                state.putLong("ask/c", 1);
                return Outcome.done(asks.hasNext() ? asks.next().getKey().utf8() : "ended");
              });
      assertEquals(following.equals("none") ? "ask/c" : "ended", chain.run("").getFirst().result());
    }
  }

  @Example
  void takingTheFirstOrLastIsLinearAlsoAcrossFailedCalls() {
    int orders = 2_000;
    for (boolean isBackward : List.of(false, true)) {
      Chain chain =
          new Chain(
              Chain.FIRST,
              (state, tx, _) -> {
                if (tx.utf8().equals("fill")) {
                  IntStream.range(0, orders).forEach(i -> state.putLong("ask/" + (10_000 + i), 1));
                  return Outcome.done("");
                }
                state.delete(
                    (isBackward ? state.scanBackward("ask/") : state.scan("ask/"))
                        .findFirst()
                        .orElseThrow()
                        .getKey());
                return tx.utf8().equals("take") ? Outcome.done("") : Outcome.never("");
              });
      chain.run("fill");
      chain.loads = 0;
      chain.block(
          chain.request(Collections.nCopies(orders / 2, "take").toArray(String[]::new)),
          chain.request(Collections.nCopies(orders / 2, "fail").toArray(String[]::new)));
      assertEquals(isBackward ? 1 : 0, chain.get("ask/10999"));
      assertTrue(chain.loads < 25 * orders, chain.loads + " loads");
    }
  }
}
