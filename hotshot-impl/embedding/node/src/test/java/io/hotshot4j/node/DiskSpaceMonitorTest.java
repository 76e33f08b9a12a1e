package io.hotshot4j.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DiskSpaceMonitorTest {
  private static final long MEBIBYTE = 1 << 20;

  private record Empty(long usableBytes, long totalBytes) implements Disk {
    Empty(long bytes) {
      this(bytes, bytes);
    }
  }

  private long usable = 64;
  private int reclaims;
  private final List<String> done = new ArrayList<>();

  private final DiskSpaceMonitor watch =
      new DiskSpaceMonitor(
          Path.of("state"),
          new Disk() {
            @Override
            public long usableBytes() {
              return usable * MEBIBYTE;
            }

            @Override
            public long totalBytes() {
              return 64 * MEBIBYTE;
            }
          },
          new DiskSpaceMonitor.Watched() {
            @Override
            public void leave(String why) {
              assertTrue(why.contains("state"), why);
              done.add("leave");
            }

            @Override
            public void comeBack() {
              done.add("come back");
            }

            @Override
            public void reclaim() throws IOException {
              reclaims++;
              if (usable == 0) {
                throw new IOException("No space left on device");
              }
            }
          });

  @AfterEach
  void close() {
    watch.close();
  }

  private List<String> after(long mebibytes) {
    usable = mebibytes;
    done.clear();
    watch.run();
    return List.copyOf(done);
  }

  @Test
  void aNodeLeavesAtTheReserveAndComesBackWhenThereIsMoreThanThat() {
    assertEquals(List.of(), after(64));
    assertEquals(List.of(), after(16));
    assertEquals(List.of("leave"), after(15));
    assertEquals(List.of(), after(3));
    assertEquals(List.of(), after(23));
    assertEquals(List.of("come back"), after(24));
    assertEquals(List.of(), after(20));
    assertEquals(List.of("leave"), after(15));
    assertEquals(List.of("come back"), after(60));
  }

  @Test
  void aNodeThatHasLeftFreesSpaceOnceAndRetriesIfThatFails() {
    after(20);
    assertEquals(0, reclaims);
    IntStream.range(0, 30).forEach(_ -> after(15));
    assertEquals(1, reclaims);
    after(60);
    IntStream.range(0, 12).forEach(_ -> after(0));
    assertEquals(3, reclaims);
    IntStream.range(0, 30).forEach(_ -> after(5));
    assertEquals(4, reclaims);
  }

  @Test
  void largeDisksKeepAGibibyte() throws IOException {
    assertEquals(1 << 30, new Empty(2_000L << 30).reserveBytes());
    assertEquals(16 * MEBIBYTE, new Empty(MEBIBYTE).reserveBytes());
  }

  @Test
  void onlyAFailedWriteOnAFullDiskIsMadeUpFor() {
    Throwable write = new RuntimeException(new IOException("No space left on device"));
    usable = 60;
    assertFalse(watch.isToBlameFor(write));
    usable = 30;
    assertTrue(watch.isToBlameFor(write));
    assertFalse(watch.isToBlameFor(write), "there is room: something else is wrong");
    usable = 10;
    assertTrue(watch.isToBlameFor(write));
    assertTrue(watch.isToBlameFor(write));
    assertFalse(watch.isToBlameFor(new IllegalStateException("this member has signed twice")));
  }
}
