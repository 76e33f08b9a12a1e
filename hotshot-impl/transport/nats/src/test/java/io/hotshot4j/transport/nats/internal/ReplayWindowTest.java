package io.hotshot4j.transport.nats.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class ReplayWindowTest {
  @Property(tries = 200)
  void aWindowAcceptsExactlyTheUnseenRecentNumbers(@ForAll long seed) {
    Random random = new Random(seed);
    long floor = random.nextBoolean() ? random.nextInt(5_000) : Long.MAX_VALUE - 3_000;
    ReplayWindow window = new ReplayWindow(floor);
    Set<Long> seen = new HashSet<>();
    long highest = floor;
    for (int i = 0; i < 500; i++) {
      int spread = random.nextInt(10) == 0 ? 1_500 : 40;
      long number = (highest + random.nextInt(2 * spread) - spread) & Long.MAX_VALUE;
      boolean expected =
          number >= floor && number > highest - ReplayWindow.SIZE && seen.add(number);
      assertEquals(expected, window.accept(number));
      highest = Math.max(highest, number);
    }
  }
}
