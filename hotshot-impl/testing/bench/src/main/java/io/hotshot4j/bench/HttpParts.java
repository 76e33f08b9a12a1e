package io.hotshot4j.bench;

import io.hotshot4j.bench.HttpRun.Rate;
import io.hotshot4j.bench.http.Etcd;
import io.hotshot4j.bench.http.HttpLoad;
import io.hotshot4j.bench.http.Sequencers;
import io.hotshot4j.bench.http.Template;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * The loads over HTTP that {@code http} and {@code headline} share.
 *
 * @param bytes the length of a transaction
 * @param window the most transactions that are submitted but not served yet
 * @param figures receives each figure with its name
 */
record HttpParts(int bytes, int window, Recorder figures) {
  static final int WINDOW = 16_384;
  static final int BATCH = 512;
  static final int BATCH_CONNECTIONS = 8;
  static final int STEADY_RATE = 100;
  static final int PAUSE_MILLIS = 500;
  private static final int CONNECTIONS = 256;

  HttpRun singles(Sequencers network) throws IOException {
    return new HttpRun(network, "single", Template.single(bytes), CONNECTIONS, window);
  }

  HttpRun batches(Sequencers network) throws IOException {
    return new HttpRun(network, "batches", Template.batch(bytes, BATCH), BATCH_CONNECTIONS, window);
  }

  Trips.Trip trip(Sequencers network) {
    return number -> network.trip(number, bytes);
  }

  void puts(Etcd etcd, String name, int warmup, int seconds)
      throws IOException, InterruptedException {
    try (HttpLoad load =
        new HttpLoad(
            etcd.ports(), CONNECTIONS, Template.etcdPut(bytes), () -> Long.MAX_VALUE, true)) {
      TimeUnit.SECONDS.sleep(warmup);
      long first = load.accepted();
      double cpu = etcd.cpuSeconds();
      long start = System.nanoTime();
      TimeUnit.SECONDS.sleep(seconds);
      figures.record(
          name,
          Rate.of(load.accepted() - first, System.nanoTime() - start, etcd.cpuSeconds() - cpu));
    }
  }
}
