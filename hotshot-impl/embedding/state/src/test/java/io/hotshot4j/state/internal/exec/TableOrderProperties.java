package io.hotshot4j.state.internal.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.internal.typed.TableScan;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.typed.Table;
import io.hotshot4j.state.typed.TableModel;
import io.hotshot4j.state.typed.TableModel.Owed;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Every kind of scan of a table agrees with a sorted map. */
class TableOrderProperties {
  private static final Table<Owed, Long> OWED = Table.of("owed", Owed.class, Long.class);

  @Property(tries = 20)
  void inBlocksUnderRules4(@ForAll long seed, @ForAll boolean isWrapped) {
    Random random = new Random(seed);
    List<TableModel<?>> models = TableModel.all();
    Chain chain = new Chain(Chain.FOURTH, Chain.NOTHING);
    for (int block = 0; block < 2; block++) {
      for (TableModel<?> model : models) {
        chain.inCall(own -> {
          Store state = isWrapped ? wrap(own) : own;
          for (int i = random.nextInt(60); i > 0; i--) {
            model.write(state, random);
          }
          for (int i = 0; i < 3; i++) {
            model.checkScans(state, random);
          }
          model.checkWritesDuringAScan(state, random);
        });
      }
    }
  }

  @Property(tries = 10)
  void outsideBlocksUnderAnyRules(@ForAll long seed) {
    Random random = new Random(seed);
    var genesis = List.of(Chain.FIRST, Chain.SECOND, Chain.THIRD, Chain.FOURTH);
    Chain chain = new Chain(genesis.get(random.nextInt(genesis.size())), Chain.NOTHING);
    for (TableModel<?> model : TableModel.all()) {
      chain.inCall(state -> {
        for (int i = 0; i < 100; i++) {
          model.write(state, random);
        }
      });
      for (int i = 0; i < 5; i++) {
        chain.read(state -> {
          model.checkScans(state, random);
          return true;
        });
      }
    }
  }

  /** The work is part of the rules, so these amounts must not change. */
  @Example
  void theWorkOfAScanIsFixed() {
    List<Long> work = new ArrayList<>();
    new Chain(Chain.FOURTH, Chain.NOTHING)
        .inCall(own -> {
          for (String name : List.of("a", "a b", "a b c", "a b-d", "a-b", "a/b", "b", "b c")) {
            OWED.put(own, new Owed(name, 1), 1L);
          }
          for (Store state : List.of(own, wrap(own))) {
            for (Supplier<Stream<?>> scan :
                List.<Supplier<Stream<?>>>of(
                    () -> OWED.scan(state),
                    () -> OWED.scanBackward(state),
                    () -> OWED.scanFrom(state, new Owed("a b", 0)).limit(2))) {
              long before = own.workUsed();
              scan.get().forEach(_ -> {});
              work.add(own.workUsed() - before);
            }
          }
        });
    // A start and 8 rows, whose keys have 16 slashes and 8 other marks.
    assertEquals(List.of(114L, 114L, 40L), work.subList(0, 3));
    assertEquals(List.of(610L, 600L, 100L), work.subList(3, 6));
  }

  @Property
  void rowsThatShareManySpacesNeedFewSeeks(@ForAll boolean isBackward) {
    TreeMap<Bytes, Bytes> rows = new TreeMap<>();
    for (int group = 100; group < 130; group++) {
      for (String end : List.of("a/1", "b/1", "/1")) {
        rows.put(Bytes.ofUtf8("t/" + group + " ".repeat(240) + end), Bytes.EMPTY);
      }
    }
    AtomicInteger seeks = new AtomicInteger();
    TableScan.ByteScan store =
        (key, backward) -> {
          seeks.incrementAndGet();
          var range = backward ? rows.headMap(key, false).reversed() : rows.tailMap(key, true);
          return range.entrySet().stream();
        };
    var scan = TableScan.of(Bytes.ofUtf8("t/"), Optional.empty(), isBackward, store, () -> 0);
    assertEquals(rows.size(), scan.toList().size());
    assertTrue(seeks.get() <= 2 * rows.size(), seeks + " seeks");
  }

  /** Returns a store of another class, as a machine that logs its operations would. */
  private static Store wrap(Store own) {
    return (Store)
        Proxy.newProxyInstance(
            Store.class.getClassLoader(),
            new Class<?>[] {Store.class},
            (_, method, arguments) -> method.invoke(own, arguments));
  }
}
