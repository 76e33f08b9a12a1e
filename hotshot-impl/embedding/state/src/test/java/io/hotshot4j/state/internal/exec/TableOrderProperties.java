package io.hotshot4j.state.internal.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.typed.TableModel;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Every kind of scan of a table agrees with a sorted map. */
class TableOrderProperties {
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

  @Property(tries = 10)
  void aScanCostsWhatTheStoresOwnDoes(@ForAll long seed) {
    Random random = new Random(seed);
    var model = TableModel.owed();
    new Chain(Chain.FOURTH, Chain.NOTHING)
        .inCall(state -> {
          for (int i = 0; i < 50; i++) {
            model.write(state, random);
          }
          long before = state.workUsed();
          int rows =
              model.table.scan(state).limit(5).toList().size()
                  + model.table.scanBackward(state).toList().size();
          assertEquals(2 * 10 + 10L * rows, state.workUsed() - before);
        });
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
