package io.hotshot4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.transport.Transport;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each check of the transport kits finds something, and only what it is about. */
class BrokenTransportTest {
  private static final long MAX_QUEUED_BYTES = 16L << 20;

  /** This check looks at all threads of the JVM, so nothing else may run beside it. */
  private static final Predicate<String> ALONE = "threadsEnd"::equals;

  private static final Map<TransportDefect, Future<Set<String>>> FAILED =
      new EnumMap<>(TransportDefect.class);

  @ExtendWith(Kit.Resolver.class)
  static class Frames extends TransportTck {
    private final TinyNetwork network = new TinyNetwork();
    private final TransportDefect defect;
    private Duration patience = Duration.ZERO;

    Frames(TransportDefect defect) {
      this.defect = defect;
    }

    @BeforeEach
    void choosePatience(TestInfo test) {
      patience = defect.patience(test);
    }

    @Override
    protected Transport endpoint(int number) {
      return new TinyTransport(network, peer(number), defect);
    }

    @Override
    protected Duration patience() {
      return patience;
    }

    @Override
    protected boolean changesTopics() {
      return defect != TransportDefect.KEEPS_THE_DEFAULT_SUBSCRIBE;
    }

    @Override
    protected boolean followsBlockLimit() {
      return defect != TransportDefect.KEEPS_THE_DEFAULT_BLOCK_LIMIT;
    }

    @Override
    protected boolean keepsOrder() {
      return true;
    }

    @Override
    protected long maxQueuedBytes() {
      return MAX_QUEUED_BYTES;
    }
  }

  @ExtendWith(Kit.Resolver.class)
  static class Lifecycle extends TransportLifecycleTck {
    private final TinyNetwork network = new TinyNetwork();
    private final TransportDefect defect;
    private Duration patience = Duration.ZERO;

    Lifecycle(TransportDefect defect) {
      this.defect = defect;
    }

    @BeforeEach
    void choosePatience(TestInfo test) {
      patience = defect.patience(test);
    }

    @Override
    protected Transport endpoint(int number) {
      return new TinyTransport(network, peer(number), defect);
    }

    @Override
    protected Duration patience() {
      return patience;
    }
  }

  /** The kits mostly wait, so the defects are run side by side. */
  @BeforeAll
  static void runTheKits() throws InterruptedException {
    ExecutorService pool = Executors.newFixedThreadPool(6);
    for (TransportDefect defect : TransportDefect.values()) {
      FAILED.put(defect, pool.submit(() -> failedChecks(defect, ALONE.negate())));
    }
    pool.shutdown();
    assertTrue(pool.awaitTermination(10, TimeUnit.MINUTES), "the kits did not finish");
  }

  private static Set<String> failedChecks(TransportDefect defect, Predicate<String> selected) {
    Set<String> failed = new TreeSet<>(Kit.failedChecks(Frames.class, defect, selected));
    failed.addAll(Kit.failedChecks(Lifecycle.class, defect, selected));
    return failed;
  }

  @ParameterizedTest
  @Tag("slow")
  @EnumSource
  void defectIsFoundByTheRightChecks(TransportDefect defect) throws Exception {
    Set<String> failed = failedChecks(defect, ALONE);
    failed.addAll(Objects.requireNonNull(FAILED.get(defect)).get());
    failed.removeAll(defect.mayBeFoundBy());
    assertEquals(new TreeSet<>(defect.foundBy()), failed);
  }

  @Test
  @Tag("slow")
  void everyCheckFindsADefect() {
    Set<String> checks = new TreeSet<>(Kit.checksOf(Frames.class, TransportDefect.NONE));
    checks.addAll(Kit.checksOf(Lifecycle.class, TransportDefect.NONE));
    Set<String> finding = new HashSet<>();
    for (TransportDefect defect : TransportDefect.values()) {
      finding.addAll(defect.foundBy());
    }
    assertEquals(checks, new TreeSet<>(finding));
  }
}
