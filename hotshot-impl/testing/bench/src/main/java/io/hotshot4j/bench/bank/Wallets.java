package io.hotshot4j.bench.bank;

import io.hotshot4j.api.types.Genesis;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

/** Supplies the requests for one network. Thread-safe. */
public final class Wallets {
  /** Short, so that members prune expired requests while they are measured. */
  public static final int LIFETIME_SECONDS = 30;

  private final Queue<byte[]> signed = new ConcurrentLinkedQueue<>();
  private final Accounts accounts;
  private final Genesis network;

  /** The length of an id and its request. */
  final int length;

  Wallets(Accounts accounts, Genesis network) {
    this.accounts = accounts;
    this.network = network;
    length = Long.BYTES + sign(Instant.now()).length;
  }

  /** Replaces the requests in stock with those for a load that begins when this returns. */
  public void signAhead(int perSecond, int seconds) {
    signed.clear();
    Instant begin = Instant.now();
    List<List<byte[]>> bySecond = new ArrayList<>();
    // Backwards, so that the first requests get the best estimate of when the load begins.
    for (int done = 0; done < seconds; done++) {
      Duration each = Duration.between(begin, Instant.now()).dividedBy(Math.max(1, done));
      Instant start =
          done == 0 ? begin.plusSeconds(seconds) : begin.plus(each.multipliedBy(seconds));
      Instant due = start.plusSeconds(seconds - done);
      bySecond.add(0, IntStream.range(0, perSecond).parallel().mapToObj(_ -> sign(due)).toList());
    }
    bySecond.forEach(signed::addAll);
  }

  /** Returns each id followed by a request, which is signed now if none is in stock. */
  byte[] pack(long[] ids) {
    ByteBuffer packed = ByteBuffer.allocate(ids.length * length);
    for (long id : ids) {
      packed.putLong(id).put(next());
    }
    return packed.array();
  }

  byte[] next() {
    return Objects.requireNonNullElseGet(signed.poll(), () -> sign(Instant.now()));
  }

  private byte[] sign(Instant due) {
    return accounts.transfer(network, due.plusSeconds(LIFETIME_SECONDS));
  }
}
