package io.hotshot4j.transport.nats.internal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.transport.nats.Nodes;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Damaged messages are rejected with a reason, or decode to something that encodes the same. */
class DecodingTest {
  private static final List<Broker.Message> SAMPLES = samples();

  private static List<Broker.Message> samples() {
    Broker broker = new Broker();
    Broker.Process a = broker.start(0);
    Broker.Process b = broker.start(1);
    a.protocol.send(b.id, Nodes.random(9_000));
    a.protocol.broadcast(Nodes.TOPIC, Bytes.EMPTY);
    a.protocol.goodbye();
    broker.hold();
    return broker.history;
  }

  @Property(tries = 5_000)
  void damagedMessages(@ForAll long seed) {
    Random random = new Random(seed);
    byte[] bytes = SAMPLES.get(random.nextInt(SAMPLES.size())).bytes().clone();
    for (int i = random.nextInt(4); i > 0; i--) {
      int at = random.nextInt(Math.min(bytes.length, random.nextBoolean() ? 48 : 200));
      bytes[at] = (byte) (random.nextBoolean() ? random.nextInt() : random.nextInt(3) - 1);
    }
    if (random.nextInt(4) == 0) {
      bytes = Arrays.copyOf(bytes, random.nextInt(bytes.length + 100));
    }
    try {
      Envelope envelope = Envelope.decode(bytes, Broker.MAX_FRAME);
      Envelope.Header header = envelope.header();
      Bytes payload = envelope.payload();
      assertTrue(header.offset() >= 0 && header.sequence() >= 0, header::toString);
      assertTrue(header.offset() + payload.length() <= header.total(), header::toString);
      assertTrue(header.total() <= Broker.MAX_FRAME, header::toString);
      Envelope again = Envelope.of(header, payload);
      assertEquals(bytes.length, again.message().length);
      assertArrayEquals(envelope.digest("s"), again.digest("s"));
      assertFalse(envelope.hasTag(Nodes.random(32).toByteArray()));
      assertEquals(payload, Greeting.decode(payload).encoded());
    } catch (DecodeException e) {
      assertNotNull(e.getMessage());
    }
  }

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
