package io.hotshot4j.api.types;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hashing many messages at once gives what the JDK gives for each. */
class Sha256BatchTest {
  private static final long SEED = 50;
  private static final int FEWEST = Sha256Batch.FEWEST_LANES;

  private final Random random = new Random(SEED);
  private final Stopwatch stopwatch = new Stopwatch();
  private final Sha256Batch batch = new Sha256Batch(1, stopwatch);

  @ParameterizedTest
  @ValueSource(bytes = {0, 1, -1})
  void lanesPadEveryLength(byte prefix) throws Exception {
    Sha256Lanes lanes = new Sha256Lanes();
    // The second run must not see what the first left behind.
    for (int count : new int[] {Sha256Lanes.LANES, 131}) {
      Bytes[] messages = messages(count, i -> count - 1 - i);
      lanes.hash(prefix, messages);
      byte[] hashes = new byte[count * Hash.LENGTH];
      for (int lane = 0; lane < count; lane++) {
        lanes.write(lane, hashes, lane * Hash.LENGTH);
      }
      assertArrayEquals(expected(prefix, messages), hashes, "seed " + SEED);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, FEWEST - 1, FEWEST, 511, 512, 513, 1_100})
  void hashesStayInTheOrderOfTheMessages(int count) throws Exception {
    for (IntUnaryOperator length :
        List.<IntUnaryOperator>of(
            _ -> 64, _ -> random.nextInt(200), i -> i % 50 == 7 ? 5_000 + i : random.nextInt(99))) {
      Bytes[] messages = messages(count, length);
      assertArrayEquals(expected(1, messages), batch.hash(messages), "seed " + SEED);
    }
  }

  @Test
  void theFasterMethodIsUsedAndTheOtherIsStillTried() throws Exception {
    hashGroup(900); // In lanes, before they are compiled.
    hashGroup(500);
    assertFalse(batch.prefersLanes());
    hashGroup(9_000); // An interrupted thread says nothing about the method.
    for (int group = 4; group < 8; group++) {
      hashGroup(group == 4 ? 800 : 400);
      assertFalse(batch.prefersLanes());
    }

    hashGroup(200);

    assertTrue(batch.prefersLanes());
  }

  @Test
  void trialsAreFrequentAtFirstAndRareLater() {
    assertEquals(12, trials(0, 64));
    assertEquals(16, trials(1_024, 1_024));
    assertEquals(16, trials(1L << 31, 1_024));
  }

  private static long trials(long after, int groups) {
    return LongStream.rangeClosed(after + 1, after + groups).filter(Sha256Batch::isTrial).count();
  }

  @Test
  void aMethodThatHasBecomeSlowIsGivenUp() throws Exception {
    hashGroup(200);
    hashGroup(400);
    hashGroup(9_000);
    assertTrue(batch.prefersLanes());

    for (int group = 4; group < 54; group++) { // 40 groups and 10 trials.
      hashGroup(batch.prefersLanes() != Sha256Batch.isTrial(group) ? 700 : 400);
    }

    assertFalse(batch.prefersLanes());
  }

  @Test
  void aFewLongMessagesAreNotGivenToLanes() {
    batch.hash(messages(FEWEST, i -> i == 0 ? 1_000 : 10));

    assertEquals(0, stopwatch.readings);
  }

  @Test
  void transactionsGetTheirOwnHashesAndKeepKnownOnes() {
    List<Transaction> all =
        Arrays.stream(messages(3 * FEWEST, i -> 40 + i % 3)).map(Transaction::of).toList();
    Hash known = all.get(5).hash();

    Transaction.hashAll(all);

    assertSame(known, all.get(5).hash());
    all.forEach(each -> assertEquals(Transaction.of(each.bytes()).hash(), each.hash()));
  }

  /** A host's thread may outlive the library, as in an application server. */
  @Test
  void aThreadThatHasHashedDoesNotKeepTheLibraryLoaded() throws Exception {
    hashGroup(200);
    WeakReference<ClassLoader> library = hashInAnotherCopyOfTheLibrary();

    for (int i = 0; i < 10 && library.get() != null; i++) {
      System.gc();
    }

    assertNull(library.get());
    hashGroup(200); // The lanes of this copy have been collected too.
  }

  private static WeakReference<ClassLoader> hashInAnotherCopyOfTheLibrary() throws Exception {
    URL[] classes = {Transaction.class.getProtectionDomain().getCodeSource().getLocation()};
    try (URLClassLoader loader = new URLClassLoader(classes, null)) {
      Class<?> type = loader.loadClass(Transaction.class.getName());
      Object transaction = type.getMethod("ofUtf8", String.class).invoke(null, "any");
      type.getMethod("hashAll", List.class).invoke(null, Collections.nCopies(FEWEST, transaction));
      return new WeakReference<>(loader);
    }
  }

  private void hashGroup(long nanos) throws Exception {
    stopwatch.step = nanos;
    Bytes[] messages = messages(FEWEST, _ -> 10);
    assertArrayEquals(expected(1, messages), batch.hash(messages), "seed " + SEED);
  }

  /** Each is a slice with other bytes on both sides. */
  private Bytes[] messages(int count, IntUnaryOperator length) {
    Bytes[] messages = new Bytes[count];
    for (int i = 0; i < count; i++) {
      byte[] array = new byte[length.applyAsInt(i) + 5];
      random.nextBytes(array);
      messages[i] = Bytes.wrap(array, 3, array.length - 5);
    }
    return messages;
  }

  private static byte[] expected(int prefix, Bytes[] messages) throws Exception {
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    byte[] hashes = new byte[messages.length * Hash.LENGTH];
    for (int i = 0; i < messages.length; i++) {
      digest.update((byte) prefix);
      digest.update(messages[i].toByteArray());
      digest.digest(hashes, i * Hash.LENGTH, Hash.LENGTH);
    }
    return hashes;
  }

  /** Advances by a step between two readings. */
  private static final class Stopwatch implements LongSupplier {
    long step;
    int readings;
    private long now;

    @Override
    public long getAsLong() {
      readings++;
      now += step;
      return now;
    }
  }
}
