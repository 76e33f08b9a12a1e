package io.hotshot4j.bench.micro;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Signed values in turn, more than a verifier remembers of a key: each is verified as if it had not
 * been seen before.
 */
final class Unseen<T> {
  private static final int COUNT = 16;

  private final List<T> values;
  private int last;

  /** Of what is signed for the views from 1 on. */
  Unseen(IntFunction<T> ofView) {
    values = IntStream.rangeClosed(1, COUNT).mapToObj(ofView).toList();
  }

  T next() {
    last = (last + 1) % COUNT;
    return values.get(last);
  }
}
