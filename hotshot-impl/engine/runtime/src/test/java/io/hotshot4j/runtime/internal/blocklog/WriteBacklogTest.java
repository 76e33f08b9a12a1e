package io.hotshot4j.runtime.internal.blocklog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WriteBacklogTest {
  private final WriteBacklog backlog = new WriteBacklog();
  private final List<String> asked = new ArrayList<>();

  private void ask(String what) {
    ask("peer", what);
  }

  private void ask(String peer, String what) {
    backlog.whenSmall(peer, () -> asked.add(what));
  }

  @Test
  void whileLittleWaitsRequestsGoAtOnce() {
    backlog.begin(WriteBacklog.MAX_BYTES);
    ask("a");
    assertEquals(List.of("a"), asked);
  }

  @Test
  void aRequestWaitsForTheDiskAndTheLatestOneCounts() {
    backlog.begin(WriteBacklog.MAX_BYTES);
    backlog.begin(2);
    ask("a");
    ask("b");
    backlog.end(1);
    assertEquals(List.of(), asked);
    backlog.end(1);
    assertEquals(List.of("b"), asked);
    backlog.end(WriteBacklog.MAX_BYTES);
    assertEquals(List.of("b"), asked, "once");
  }

  @Test
  void requestsOfDifferentKindsAllWaitAndGoInOrder() {
    backlog.begin(WriteBacklog.MAX_BYTES + 1);
    ask("one", "a");
    ask("other", "b");
    backlog.end(1);
    assertEquals(List.of("a", "b"), asked);
  }

  @Test
  void emptyBlocksCountToo() {
    IntStream.rangeClosed(0, 2 * WriteBacklog.MAX_BATCHES).forEach(_ -> backlog.begin(0));
    assertTrue(backlog.isFull());
    ask("a");
    IntStream.range(0, WriteBacklog.MAX_BATCHES).forEach(_ -> backlog.end(0));
    assertFalse(backlog.isFull());
    assertEquals(List.of(), asked);
    backlog.end(0);
    assertEquals(List.of("a"), asked);
  }
}
