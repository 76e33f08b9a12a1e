package io.hotshot4j.program.internal.seats;

import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.l1.L1AdviceNames;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import io.hotshot4j.support.internal.thread.RepeatingTaskThread;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supplies the API URLs that members have registered in the stake table contract on L1. It includes
 * only those that {@link Reach} allows and that respond, so that an offline member delays no
 * request. Redirects are never followed. Thread-safe.
 */
public final class TableUrls implements Supplier<List<URI>>, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TableUrls.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int MAX_PROBE_BYTES = 1024;

  /** A source of the API URLs that members have registered on L1. Their number must be bounded. */
  @FunctionalInterface
  public interface Source {
    /** Returns the URLs that are now registered in the stake table contract. */
    List<String> read() throws IOException;
  }

  private final Http seats = new Http("hotshot-seat-http", MAX_PROBE_BYTES);
  private final ExecutorService threads = new DaemonThreads().virtual("hotshot-seat-probe");
  private final Source source;
  private final Reach reach;
  private final RepeatingTaskThread worker;
  private volatile List<URI> answering = List.of();

  // Used by one poll at a time.
  private final Map<String, Future<URI>> probes = new HashMap<>();
  private List<String> registered = List.of();
  private String problem = "";
  private String summary = "";
  private int polls;

  /** Creates an instance without URLs, which must be closed even if it is not started. */
  public TableUrls(Source source, Reach reach, Duration interval) {
    this.source = source;
    this.reach = reach;
    this.worker =
        new RepeatingTaskThread(
            "hotshot-seat-urls",
            () -> {
              poll();
              return interval;
            },
            defect -> {
              report(FailureText.describe(defect));
              return interval;
            });
  }

  /** Starts polling in the background, and returns this. */
  public TableUrls start() {
    worker.start();
    return this;
  }

  /**
   * Returns the URLs that answered in the last poll. Each poll rotates them, so that no member is
   * always first. Does not block.
   */
  @Override
  public List<URI> get() {
    return answering;
  }

  /**
   * Reads the registered URLs from L1, and checks in parallel which of them respond. If L1 cannot
   * be read, it checks the URLs that it read last.
   */
  public synchronized void poll() throws InterruptedException {
    try {
      registered = source.read();
      problem = "";
    } catch (IOException e) {
      report(FailureText.text(e));
    }
    // A DNS lookup cannot be interrupted, so an unfinished probe is kept instead of repeated.
    probes.entrySet().removeIf(it -> it.getValue().isDone() || !registered.contains(it.getKey()));
    registered.forEach(url -> probes.computeIfAbsent(url, _ -> threads.submit(() -> probe(url))));
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    Set<URI> found = new LinkedHashSet<>();
    String example = "";
    for (String url : registered) {
      try {
        found.add(
            Objects.requireNonNull(probes.get(url))
                .get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
      } catch (ExecutionException | TimeoutException e) {
        String why =
            e.getCause() instanceof IOException cause ? FailureText.text(cause) : "no response";
        example = "; not " + Json.excerpt(url) + ": " + why;
      }
    }
    List<URI> rotated = new ArrayList<>(found);
    Collections.rotate(rotated, -polls++);
    answering = List.copyOf(rotated);
    String now = found.size() + " of the " + registered.size();
    if (!now.equals(summary)) {
      LOG.info("using {} URLs in the stake table{}", now, example);
    }
    summary = now;
  }

  private URI probe(String url) throws IOException {
    URI node = reach.check(url, InetAddress::getAllByName);
    int status = seats.send(Http.request(node, "/v0/status/block-height"), TIMEOUT).status();
    if (status != Http.OK) {
      throw new IOException("HTTP status " + status);
    }
    return node;
  }

  private synchronized void report(String now) {
    if (!FailureText.isSame(now, problem) && !worker.isClosed()) {
      LOG.warn(
          "cannot read the URLs in the stake table: {}. The earlier URLs stay in use; check"
              + " {} and {}",
          now,
          L1AdviceNames.L1_PROVIDER,
          L1AdviceNames.STAKE_TABLE);
    }
    problem = now;
  }

  @Override
  public void close() {
    worker.close();
    threads.shutdownNow();
    seats.close();
  }
}
