package io.hotshot4j.bench.load;

/** A replica as the generator of load sees it. */
public interface Target extends AutoCloseable {
  /** Sets the listener, before its first submission. One thread at a time calls it. */
  void listen(Outcomes listener);

  /** Submits transactions; never waits for their outcome. */
  void submit(long[] ids);

  @Override
  void close();
}
