package io.hotshot4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.SnapshotApplication;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each check of the snapshot kit finds something, and only what it is about. */
class BrokenSnapshotApplicationTest {
  @ExtendWith(Kit.Resolver.class)
  static class App extends SnapshotApplicationTck {
    private final SnapshotDefect defect;

    App(SnapshotDefect defect) {
      this.defect = defect;
    }

    @Override
    protected SnapshotApplication application() {
      return new TinySnapshotApplication(defect);
    }

    @Override
    protected SnapshotApplication restarted(Application application) {
      return ((TinySnapshotApplication) application).restarted();
    }

    @Override
    protected Object state(Application application) {
      return ((TinySnapshotApplication) application).totals();
    }
  }

  @ParameterizedTest
  @EnumSource
  void defectIsFoundByTheRightChecks(SnapshotDefect defect) {
    Kit.expect(App.class, defect);
  }

  @Test
  void everyCheckFindsADefect() {
    Set<String> finding = new TreeSet<>();
    for (SnapshotDefect defect : SnapshotDefect.values()) {
      finding.addAll(defect.foundBy());
    }
    assertEquals(Kit.checksOf(App.class, SnapshotDefect.NONE), finding);
  }
}
