package io.hotshot4j.rollup;

import io.hotshot4j.l1.Withdrawal;
import java.util.Comparator;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sorts any number of withdrawals in bounded memory, with one scan for each batch of them. */
final class LargestFirst implements Iterator<Withdrawal> {
  static final Comparator<Withdrawal> ORDER =
      Comparator.comparingLong(Withdrawal::gwei).reversed().thenComparingLong(Withdrawal::index);

  private final Supplier<Stream<Withdrawal>> scan;
  private final int batchSize;
  private final TreeSet<Withdrawal> batch = new TreeSet<>(ORDER);
  private @Nullable Withdrawal last;
  private boolean needsScan = true;

  LargestFirst(Supplier<Stream<Withdrawal>> scan, int batchSize) {
    this.scan = scan;
    this.batchSize = batchSize;
  }

  @Override
  public boolean hasNext() {
    if (batch.isEmpty() && needsScan) {
      needsScan = false;
      scan.get().forEach(this::offer);
    }
    return !batch.isEmpty();
  }

  private void offer(Withdrawal each) {
    if (last == null || ORDER.compare(last, each) < 0) {
      batch.add(each);
      if (batch.size() > batchSize) {
        batch.removeLast();
        needsScan = true;
      }
    }
  }

  @Override
  public Withdrawal next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    last = batch.removeFirst();
    return last;
  }
}
