package io.hotshot4j.rollup;

import io.hotshot4j.l1.L1Status;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.l1.BatchWriter;
import io.hotshot4j.support.internal.l1.FinalityPoller;
import io.hotshot4j.support.internal.text.Problems;
import io.hotshot4j.support.internal.thread.Worker;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the bridge for the number of confirmed withdrawals. Once the chain follows the bridge, it
 * starts to follow the light client, and the writer: a quorum has then checked both contracts, so
 * the payer never pays for calls of a forged one. Thread-safe.
 */
final class BridgeWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BridgeWatch.class);

  private final StateBridgeContract bridge;
  private final Supplier<L1Status> chain;
  private final Function<EthereumAddress, Settling> build;
  private final Duration interval;
  private final Worker worker = new Worker("hotshot-rollup-bridge", this::round, this::failed);
  private volatile Optional<Settling> settling = Optional.empty();
  private volatile Optional<String> problem = Optional.empty();
  private volatile long withdrawals = -1;

  /** What runs for the light client. */
  record Settling(FinalityPoller finality, Optional<BatchWriter> writer) {}

  BridgeWatch(
      StateBridgeContract bridge,
      Supplier<L1Status> chain,
      Function<EthereumAddress, Settling> build,
      Duration interval) {
    this.bridge = bridge;
    this.chain = chain;
    this.build = build;
    this.interval = interval;
  }

  void start() {
    worker.start();
  }

  boolean isFollowed() {
    return chain
        .get()
        .position()
        .filter(at -> at.inbox().equals(bridge.address().bytes()))
        .isPresent();
  }

  /** The follower logs what is wrong with the provider or the bridge. */
  private Duration round() {
    try {
      StateBridgeContract.Terms terms = bridge.terms();
      if (isFollowed()) {
        if (settling.isEmpty()) {
          // Stored before any thread starts, so that it is closed, and never built twice.
          Settling parts = build.apply(terms.lightClient());
          settling = Optional.of(parts);
          parts.finality().start();
          parts.writer().ifPresent(BatchWriter::start);
        }
        withdrawals = bridge.withdrawals(); // It falls if L1 reorganizes a confirm away.
      }
      problem = Optional.empty();
    } catch (IOException e) {
      problem = Optional.of("cannot read the bridge: " + Problems.text(e));
    }
    return interval;
  }

  private Duration failed(RuntimeException defect) {
    if (problem.isEmpty()) {
      LOG.error("reading the bridge failed", defect);
    }
    problem = Optional.of("cannot read the bridge: " + defect);
    return interval;
  }

  /** Returns the number of withdrawals that the bridge had confirmed at the last poll. */
  long withdrawals() {
    if (withdrawals < 0) {
      throw new RequestException(
          RequestException.Reason.UNAVAILABLE,
          false,
          "this node does not know yet what the bridge has confirmed (%s); try again, or ask another"
              .formatted(problem.orElse("it waits for the chain to follow the bridge")));
    }
    return withdrawals;
  }

  long settledHeight() {
    return settling.map(it -> it.finality().finalizedUntil()).orElse(0L);
  }

  Optional<String> problem() {
    return problem
        .or(() -> settling.map(it -> it.finality().problem()).filter(text -> !text.isEmpty()))
        .or(() -> settling.flatMap(Settling::writer).map(BatchWriter::problem))
        .filter(text -> !text.isEmpty());
  }

  @Override
  public void close() {
    worker.close();
    settling.flatMap(Settling::writer).ifPresent(BatchWriter::close);
    settling.ifPresent(it -> it.finality().close());
  }
}
