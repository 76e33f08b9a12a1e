package io.hotshot4j.state.internal.store;

import io.hotshot4j.api.storage.StateBackend.Range;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * Lists of the records that a flush has replaced. Readers of older versions still need those, so a
 * later write deletes them. List n is stored as record -n.
 */
final class StaleRecordLists {
  private static final int RANGES_PER_LIST = 4096;

  private StaleRecordLists() {}

  /** Returns the same ids in ascending ranges that do not touch each other. */
  static List<Range> merge(List<Range> ranges) {
    // Sort the starts and the ends separately: a union does not depend on which end belongs to
    // which start.
    long[] firsts = ranges.stream().mapToLong(Range::first).sorted().toArray();
    long[] lasts = ranges.stream().mapToLong(Range::last).sorted().toArray();
    List<Range> merged = new ArrayList<>();
    for (int from = 0, to = 0; to < lasts.length; to++) {
      if (to + 1 == lasts.length || firsts[to + 1] - 1 > lasts[to]) {
        merged.add(new Range(firsts[from], lasts[to]));
        from = to + 1;
      }
    }
    return merged;
  }

  static List<Bytes> encode(List<Range> ranges) {
    List<Bytes> lists = new ArrayList<>();
    for (int from = 0; from < ranges.size(); from += RANGES_PER_LIST) {
      List<Range> some = ranges.subList(from, Math.min(ranges.size(), from + RANGES_PER_LIST));
      CanonicalWriter writer = new CanonicalWriter(2 * Long.BYTES * some.size() + Hash.LENGTH);
      some.forEach(range -> writer.i64(range.first()).i64(range.last()));
      lists.add(Checksum.seal(writer));
    }
    return lists;
  }

  /**
   * Returns the record ids to delete when garbage collection advances from {@code before} to {@code
   * after}: the obsolete records that this step covers, and the stored lists of such records that
   * it completes.
   */
  static List<Range> read(
      CachingTrieNodeLoader records,
      StaleRecordSweepProgress before,
      StaleRecordSweepProgress after) {
    long until = after.newest();
    List<Range> ranges = new ArrayList<>();
    for (long first = before.oldest(); first < until; first += CachingTrieNodeLoader.BATCH) {
      long end = Math.min(until, first + CachingTrieNodeLoader.BATCH);
      List<Long> ids = LongStream.range(first, end).mapToObj(list -> -list).toList();
      Map<Long, Bytes> lists = records.read(ids);
      for (long id : ids) {
        if (-id < after.oldest()) {
          ranges.add(new Range(id, id));
        }
        try {
          CanonicalReader reader = Checksum.open(lists.getOrDefault(id, Bytes.EMPTY));
          while (reader.remaining() > 0) {
            Range range = new Range(reader.i64(), reader.i64());
            if (after.hasDeleted(-id, range.first()) && !before.hasDeleted(-id, range.first())) {
              ranges.add(range);
            }
          }
        } catch (DecodeException e) {
          throw records.damaged("record " + id + ": " + e.getMessage());
        }
      }
    }
    return ranges;
  }
}
