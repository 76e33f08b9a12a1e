package io.hotshot4j.examples.sequencer.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.Test;

/** Who reads, who does not, and what that costs; on a clock of its own. */
class StreamHubTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final int MESSAGE = 100_000;
  private static final int ROOM = 5 * MESSAGE;

  private final Turns turns = new Turns();
  private final SharedMessages messages = new SharedMessages(ROOM, MESSAGE);
  private final StreamHub hub = new StreamHub(() -> latest(), messages, turns);
  private final Map<Long, Integer> made = new HashMap<>();
  private final StreamFeed feed = feed("large", MESSAGE);
  private long latest;

  private long latest() {
    return latest;
  }

  private StreamFeed feed(String name, int length) {
    return new StreamFeed(
        name,
        true,
        height -> {
          made.merge(height, 1, Integer::sum);
          return Optional.of(List.of(Bytes.wrap(new byte[length])));
        });
  }

  /** Tasks in order of their time. */
  private static final class Turns implements StreamScheduler {
    private record Task(long time, long number, Runnable work) {}

    private final PriorityQueue<Task> tasks =
        new PriorityQueue<>(Comparator.comparingLong(Task::time).thenComparing(Task::number));
    private long number;
    private long now;

    @Override
    public void run(Runnable task) {
      runLater(task, 0);
    }

    @Override
    public void runLater(Runnable task, long nanos) {
      tasks.add(new Task(now + nanos, number++, task));
    }

    @Override
    public long nanoTime() {
      return now;
    }

    private void runAll() {
      while (!tasks.isEmpty()) {
        Task next = tasks.remove();
        now = Math.max(now, next.time());
        next.work().run();
      }
    }
  }

  /** A reader who takes what he is sent when the test says so. */
  private static final class Line implements StreamConnection {
    private final Deque<Callback> sent = new ArrayDeque<>();
    private final List<String> ends = new ArrayList<>();
    private int messages;
    private int pings;
    private long heard;
    private final boolean reads;
    private boolean answers = true;
    private boolean takesPings = true;

    private Line(boolean reads) {
      this.reads = reads;
    }

    @Override
    public void send(Bytes message, boolean isBinary, boolean isLast, Callback done) {
      messages++;
      sent.add(done);
      if (reads) {
        takeAll();
      }
    }

    private void takeAll() {
      while (!sent.isEmpty()) {
        sent.remove().succeeded();
      }
    }

    @Override
    public boolean takesPings() {
      return takesPings;
    }

    @Override
    public void ping() {
      pings++;
      heard += answers ? 2 : 0;
    }

    @Override
    public long heard() {
      return heard;
    }

    @Override
    public void close(int code, String reason) {
      ends.add(code + " " + reason);
    }

    @Override
    public void cutOff() {
      ends.add("cut off");
      while (!sent.isEmpty()) {
        sent.remove().failed(new IllegalStateException("cut off"));
      }
    }
  }

  private Line open(StreamFeed read, boolean reads) {
    Line line = new Line(reads);
    hub.open(new StreamReader(read, 0, line));
    turns.runAll();
    return line;
  }

  private void decide(long height) {
    latest = height;
    hub.announce();
    turns.runAll();
  }

  private void pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      turns.now += SECOND;
      hub.look();
      turns.runAll();
    }
  }

  @Test
  void streamsResumePromptlyAfterTheDatabaseWasFrozen() {
    StreamFeed frozenOnce =
        new StreamFeed(
            "frozen",
            true,
            height -> {
              turns.now += height == 1 ? 30 * SECOND : 0;
              return Optional.of(List.of(Bytes.wrap(new byte[1])));
            });
    Line line = open(frozenOnce, true);
    decide(1);
    long thawed = turns.now;
    decide(2);
    assertEquals(3, line.messages);
    assertEquals(2 * SECOND, turns.now - thawed);
  }

  @Test
  void manyMessagesOfOneHeightGoOutInPartsAndEmptyHeightsTakeBoundedMemory() {
    StreamFeed sparse =
        new StreamFeed(
            "sparse",
            false,
            height ->
                Optional.of(Collections.nCopies(height == 2_000 ? 100 : 0, Bytes.ofUtf8("1"))));
    Line line = open(sparse, false);
    decide(1_999);
    assertTrue(messages.bytes() > 0 && messages.bytes() <= MESSAGE, "bytes " + messages.bytes());
    decide(2_001);
    for (int sent : new int[] {32, 64, 96, 100, 100}) {
      assertEquals(sent, line.messages);
      line.takeAll();
      turns.runAll();
    }
  }

  @Test
  void aLineWithKeepaliveGetsNoPings() {
    Line line = open(feed, true);
    line.takesPings = false;
    pass(60);
    assertEquals(0, line.pings);
    assertEquals(List.of(), line.ends);
  }

  @Test
  void aMessageIsMadeOnceForAllWhoReadItTogether() {
    List<Line> lines = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      lines.add(open(feed, true));
    }
    for (int height = 1; height < 20; height++) {
      decide(height);
    }
    lines.forEach(line -> assertEquals(20, line.messages));
    made.forEach((height, times) -> assertEquals(1, times, "height " + height));
  }

  @Test
  void h11_whoDoesNotReadIsEndedWithAReasonAndHoldsNobodyUp() {
    Line reading = open(feed, true);
    Line idle = open(feed, false);
    for (int height = 1; height < 10; height++) {
      decide(height);
    }
    assertEquals(10, reading.messages);
    assertEquals(1, idle.messages);
    pass(11);
    assertEquals(List.of(), idle.ends);
    pass(1);
    assertEquals(1, idle.ends.size());
    assertTrue(idle.ends.getFirst().startsWith("4408 too_slow: "), idle.ends.getFirst());
    assertEquals(List.of(), reading.ends);
    idle.takeAll();
    turns.runAll();
    assertEquals(1, idle.messages);
    assertEquals(1, hub.size());
  }

  /** Each of them wants a message of his own. */
  @Test
  void h11_manyWhoDoNotReadTakeBoundedMemoryAndMakeRoomForWhoDoes() {
    List<Line> idle = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      idle.add(open(feed("large " + i, MESSAGE), false));
      assertTrue(messages.bytes() <= ROOM, "bytes " + messages.bytes());
    }
    Line reading = open(feed, true);
    assertEquals(0, reading.messages);
    pass(80);
    assertEquals(1, reading.messages);
    assertTrue(messages.bytes() <= ROOM, "bytes " + messages.bytes());
    idle.forEach(line -> assertEquals(1, line.ends.size(), "messages " + line.messages));
  }

  @Test
  void whoHasNothingToReadIsAskedWhetherHeIsThere() {
    Line there = open(feed, true);
    Line lost = open(feed, true);
    lost.answers = false;
    pass(40);
    assertEquals(2, there.pings);
    assertEquals(List.of(), there.ends);
    assertTrue(lost.ends.getFirst().startsWith("4408 no_answer: "), lost.ends.getFirst());
  }

  @Test
  void aReaderWhoIsFarBehindTakesTurns() {
    latest = 10L * StreamHub.TURN_MESSAGES;
    Line line = open(feed("small", 10), false);
    assertEquals(StreamHub.TURN_MESSAGES, line.messages);
    line.takeAll();
    turns.runAll();
    assertEquals(2 * StreamHub.TURN_MESSAGES, line.messages);
  }
}
