package io.hotshot4j.state.internal.receipt;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.receipt.BlockReceipt;
import io.hotshot4j.state.receipt.CallPage;
import io.hotshot4j.state.receipt.CallReceipt;
import io.hotshot4j.state.receipt.PastCall;
import io.hotshot4j.state.receipt.ReceiptUnavailableException;
import io.hotshot4j.state.request.RequestException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds the calls of a client or a request in the receipts, from the newest back. It remembers a
 * fingerprint of each client and request in the blocks that it has read, so later searches read
 * only the blocks that have their calls, and applying a block costs nothing more. That takes at
 * most 8 bytes for each retained call. Any thread.
 */
public final class CallSearch {
  /** The most calls in a page. */
  public static final int MAX_CALLS = 1_000;

  /** The number of blocks in a group, each of which has one bit of an int. */
  private static final int GROUP = Integer.SIZE;

  private static final int PAGE_BYTES = 256 << 10;

  /**
   * The bytes of receipts after which the search for one page of results stops, once it has
   * finished its current batch of blocks.
   */
  private static final int READ_BYTES = 8 << 20;

  private static final Pattern CURSOR = Pattern.compile("(\\d{1,18})-(\\d{1,9})");

  /** The summary of each group of blocks, by the group's first height. */
  private final ConcurrentNavigableMap<Long, Fingerprints> fingerprints =
      new ConcurrentSkipListMap<>();

  private final Lock turn = new ReentrantLock(true);

  /** A call's place. As a cursor, it stands for the calls before it. */
  private record Position(long height, int index) {
    static Position parse(String cursor) {
      Matcher parts = CURSOR.matcher(cursor);
      if (!parts.matches()) {
        throw new RequestException(
            RequestException.Reason.INVALID,
            false,
            "the cursor must be the 'next' of a page of calls");
      }
      return new Position(Long.parseLong(parts.group(1)), Integer.parseInt(parts.group(2)));
    }

    boolean isBefore(Position other) {
      return height < other.height || height == other.height && index < other.index;
    }

    @Override
    public String toString() {
      return height + "-" + index;
    }
  }

  /** The clients and request ids in those blocks of a group that have been read. Immutable. */
  private static final class Fingerprints {
    static final Fingerprints NONE = new Fingerprints(0, new int[0]);

    private final int blocks;
    private final int[] sorted;

    private Fingerprints(int blocks, int[] sorted) {
      this.blocks = blocks;
      this.sorted = sorted;
    }

    /** Returns a subject's hash code, shifted to make room for the block's place in its group. */
    static int of(Bytes subject, int place) {
      return subject.hashCode() * GROUP + place;
    }

    boolean covers(int place) {
      return (blocks >>> place & 1) == 1;
    }

    /** Returns a bit for each block that has not been read, or may have calls of a subject. */
    int candidates(Bytes subject) {
      int found = ~blocks;
      int lowest = of(subject, 0);
      int at = Arrays.binarySearch(sorted, lowest);
      for (at = at < 0 ? ~at : at; at < sorted.length && (sorted[at] & -GROUP) == lowest; at++) {
        found |= 1 << (sorted[at] - lowest);
      }
      return found;
    }

    Fingerprints plus(int moreBlocks, IntStream more) {
      int[] all = IntStream.concat(IntStream.of(sorted), more).sorted().distinct().toArray();
      return new Fingerprints(blocks | moreBlocks, all);
    }
  }

  private record Match(PastCall call, Position position) {}

  /**
   * Returns one page of the executed transactions, newest first and up to height {@code upTo},
   * whose client key or request id equals {@code subject}.
   */
  public CallPage page(
      ReceiptLog log, BlockHeight upTo, Bytes subject, Optional<String> cursor, int limit)
      throws IOException {
    fingerprints.headMap(log.oldest() - GROUP).clear();
    Position end = new Position(upTo.value() + 1, 0);
    Position before = cursor.map(Position::parse).orElse(end);
    if (end.isBefore(before)) {
      throw new IOException("this node has not reached the cursor's height");
    }
    return new Search(log, subject, limit, before).run();
  }

  private static List<Bytes> subjectsOf(PastCall call) {
    return List.of(call.client().encoded(), Bytes.wrap(call.id().toByteArray()));
  }

  private static long size(PastCall call) {
    return ReceiptLogEntry.cost(call.transaction().bytes())
        + call.reason().orElse("").length()
        + call.events().stream().mapToLong(it -> ReceiptLogEntry.cost(it.data())).sum();
  }

  private final class Search {
    private final ReceiptLog log;
    private final Bytes subject;
    private final int limit;
    private final Position before;

    /** The matches for the page, newest first. */
    private final Deque<Match> found = new ArrayDeque<>();

    private long foundBytes;
    private long readBytes;
    private long oldest;
    private boolean isFull;

    Search(ReceiptLog log, Bytes subject, int limit, Position before) {
      this.log = log;
      this.subject = subject;
      this.limit = limit;
      this.before = before;
      this.oldest = log.oldest();
    }

    CallPage run() throws IOException {
      long last = before.index() == 0 ? before.height() - 1 : before.height();
      while (last >= oldest && !isFull && readBytes < READ_BYTES) {
        long first = last - last % GROUP;
        read(first, last);
        last = first - 1;
      }
      Optional<Position> next =
          isFull
              ? Optional.of(found.getLast().position())
              : last >= oldest ? Optional.of(new Position(last + 1, 0)) : Optional.empty();
      return new CallPage(
          found.stream().map(Match::call).toList(),
          next.map(Position::toString),
          new BlockHeight(oldest));
    }

    /**
     * Reads those receipts of a group, up to height {@code last}, that may have matching calls, and
     * keeps the newest of these that fit into the result page. The log may not count the last one
     * yet: a block's state becomes readable just before it does.
     */
    private void read(long first, long last) throws IOException {
      Fingerprints known = fingerprints.getOrDefault(first, Fingerprints.NONE);
      int candidates = known.candidates(subject);
      if (candidates == 0) {
        return;
      }
      Deque<Match> matches = new ArrayDeque<>();
      IntStream.Builder seen = IntStream.builder();
      int learned = 0;
      var reader = new ReceiptReader(new BlockHeight(Math.max(first, oldest)), turn);
      while (reader.height() <= last) {
        int place = (int) (reader.height() - first);
        if ((candidates >>> place & 1) == 0) {
          reader.skip();
          continue;
        }
        try {
          BlockReceipt block =
              reader.poll(log, last).orElseThrow(() -> new IOException("the node is restarting"));
          add(block, matches);
          readBytes += reader.lastBytes;
          if (!known.covers(place)) {
            learned |= 1 << place;
            for (CallReceipt call : block.calls()) {
              subjectsOf((PastCall) call).forEach(it -> seen.add(Fingerprints.of(it, place)));
            }
          }
        } catch (ReceiptUnavailableException e) {
          // A receipt is missing. Drop the matches below it and report that the history begins
          // above it, so that a page never hides a gap.
          oldest = e.oldestAvailable().value();
          matches.forEach(it -> foundBytes -= size(it.call()));
          matches.clear();
          isFull = false;
          reader = new ReceiptReader(e.oldestAvailable(), turn);
        }
      }
      if (learned != 0) {
        fingerprints.put(first, known.plus(learned, seen.build()));
      }
      found.addAll(matches);
    }

    private void add(BlockReceipt block, Deque<Match> matches) {

      for (int i = 0; i < block.calls().size(); i++) {
        PastCall call = (PastCall) block.calls().get(i);

        Position position = new Position(block.height().value(), i);
        if (subjectsOf(call).contains(subject) && position.isBefore(before)) {
          matches.addFirst(new Match(call, position));
          foundBytes += size(call);
          while (found.size() + matches.size() > (foundBytes > PAGE_BYTES ? 1 : limit)) {
            foundBytes -= size(matches.removeLast().call());
            isFull = true;
          }
        }
      }
    }
  }
}
