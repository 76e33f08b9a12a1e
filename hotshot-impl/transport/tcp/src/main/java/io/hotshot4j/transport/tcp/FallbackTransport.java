package io.hotshot4j.transport.tcp;

import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.ReportingTransport;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.TransportException;
import io.hotshot4j.transport.netty.internal.EventLoops;
import io.hotshot4j.transport.netty.internal.OutboundFrameChecks;
import io.hotshot4j.transport.tcp.internal.DisconnectReasonHolder;
import io.hotshot4j.transport.tcp.internal.PeerDiscovery;
import io.hotshot4j.transport.tcp.internal.fallback.FallbackTransportRouter;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reaches each peer over a first transport where that works, and over a second one otherwise.
 * Either may fail without stopping the node. Peers may have just one of the two.
 *
 * <p>The first transport is probed. While an answer is overdue, small frames take both transports
 * and large ones the second, and the receiver drops duplicates. While any peer needs the second
 * transport, broadcasts take both. If the first is a {@link MeshTransport}, members exchange their
 * addresses over the second, and relay frames only for peers that the second does not reach.
 */
public final class FallbackTransport implements ReportingTransport {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(FallbackTransport.class);

  /** The least that a frame needs in addition to a block's payload. */
  private static final int HEADER_BYTES = 64 << 10;

  /** How a peer is reached. */
  public enum Path {
    /** Over the first transport. */
    FIRST,
    /** Over both, because the first is connected but does not answer in time. */
    BOTH,
    /** Over the second transport. */
    SECOND
  }

  private final Transport first;
  private final Transport second;
  private final EventLoops timer = new EventLoops(1, "hotshot-fallback");
  private final DisconnectReasonHolder problem = new DisconnectReasonHolder();
  private final Map<Path, String> problems = new EnumMap<>(Path.class); // Guarded by itself.
  private volatile @Nullable FallbackTransportRouter router;
  private volatile boolean isClosed;

  private FallbackTransport(Transport first, Transport second) {
    this.first = first;
    this.second = second;
  }

  /** Combines two transports that have not been started. Closing the result closes both. */
  public static FallbackTransport of(Transport first, Transport second) {
    FallbackTransport both = new FallbackTransport(first, second);
    both.problem.set(Optional.empty());
    both.watch(first, Path.FIRST);
    both.watch(second, Path.SECOND);
    return both;
  }

  private void watch(Transport transport, Path path) {
    if (transport instanceof ReportingTransport reporting) {
      reporting.reportTo(now -> onProblem(path, now));
    }
  }

  private void onProblem(Path path, Optional<String> now) {
    synchronized (problems) {
      problems.compute(path, (_, _) -> now.orElse(null));
      problem.set(
          problems.size() < 2
              ? Optional.empty()
              : Optional.of(problems.get(Path.SECOND) + "; " + problems.get(Path.FIRST)));
    }
  }

  /** Returns how a peer is reached, or empty if it is not. */
  public Optional<Path> path(PeerId peer) {
    FallbackTransportRouter running = router;
    if (running == null || isClosed) {
      return Optional.empty();
    }
    boolean usesSecond = running.usesSecond(peer);
    return running.usesFirst(peer)
        ? Optional.of(usesSecond ? Path.BOTH : Path.FIRST)
        : Optional.of(Path.SECOND).filter(_ -> usesSecond);
  }

  /** Starts both transports. Returns the first transport's stage, since the second may be down. */
  @Override
  public CompletionStage<@Nullable Void> start(Set<Topic> topics, InboundHandler handler) {
    PeerDiscovery discovery =
        first instanceof MeshTransport mesh ? mesh.directory() : PeerDiscovery.NONE;
    FallbackTransportRouter created =
        new FallbackTransportRouter(first, second, discovery, handler, System::nanoTime);
    synchronized (this) {
      if (isClosed || router != null) {
        return CompletableFuture.failedFuture(
            new TransportException(
                isClosed ? "the transport is closed" : "the transport was already started"));
      }
      router = created;
      discovery.useFallback(created::hasSecond);
      timer.scheduleWithFixedDelay(
          created::tick, 0, FallbackTransportRouter.TICK_MILLIS, TimeUnit.MILLISECONDS);
    }
    second
        .start(FallbackTransportRouter.withOwn(topics), created.handler(false))
        .whenComplete(this::onSecondStarted);
    return first.start(topics, created.handler(true));
  }

  private void onSecondStarted(@Nullable Void nothing, @Nullable Throwable failure) {
    if (failure != null && !isClosed) {
      LOG.get()
          .warn(
              "continuing without the fallback transport, which did not start: {}. The node"
                  + " reaches only directly connected peers until you correct the cause and"
                  + " restart it",
              FailureText.describe(failure));
    }
  }

  @Override
  public SendResult send(PeerId to, ByteBuffer frame) {
    OutboundFrameChecks.check(frame, maxFrameLength());
    FallbackTransportRouter running = router;
    return running == null || isClosed ? SendResult.CLOSED : running.send(to, frame);
  }

  @Override
  public SendResult broadcast(Topic topic, ByteBuffer frame) {
    OutboundFrameChecks.check(frame, maxFrameLength());
    FallbackTransportRouter running = router;
    return running == null || isClosed ? SendResult.CLOSED : running.broadcast(topic, frame);
  }

  /**
   * Returns the first transport's limit. Frames that exceed the second transport's limit are sent
   * only over the first.
   */
  @Override
  public int maxFrameLength() {
    return first.maxFrameLength();
  }

  @Override
  public void onBlockLimit(int maxBlockBytes) {
    first.onBlockLimit(maxBlockBytes);
    second.onBlockLimit(maxBlockBytes);
  }

  /** Returns why either transport cannot carry such blocks. A member may come to depend on each. */
  @Override
  public Optional<String> blockLimitProblem(int maxBlockBytes) {
    if (second.maxFrameLength() < maxBlockBytes + HEADER_BYTES) {
      return Optional.of(
          ("its fallback transport carries frames of only %d bytes; restart the node with one that"
                  + " carries blocks of %d bytes")
              .formatted(second.maxFrameLength(), maxBlockBytes));
    }
    return first.blockLimitProblem(maxBlockBytes).or(() -> second.blockLimitProblem(maxBlockBytes));
  }

  @Override
  public Duration discoveryTime() {
    return Collections.max(List.of(first.discoveryTime(), second.discoveryTime()));
  }

  @Override
  public void subscribe(Set<Topic> topics) {
    first.subscribe(topics);
    second.subscribe(FallbackTransportRouter.withOwn(topics));
  }

  @Override
  public void onMembersNamed(Set<PeerId> members) {
    first.onMembersNamed(members);
    second.onMembersNamed(members);
  }

  @Override
  public void onFormerMembers(Set<PeerId> leaving) {
    first.onFormerMembers(leaving);
    second.onFormerMembers(leaving);
  }

  @Override
  public boolean maySubmit(PeerId observer) {
    FallbackTransportRouter running = router;
    return running != null && running.maySubmit(observer);
  }

  @Override
  public Optional<String> submissionProblem() {
    return first.submissionProblem().filter(_ -> second.submissionProblem().isPresent());
  }

  @Override
  public void deny(Set<PeerId> peers) {
    first.deny(peers);
    second.deny(peers);
  }

  @Override
  public void onEpochEnd(ByteBuffer end) {
    first.onEpochEnd(end.duplicate());
    second.onEpochEnd(end.duplicate());
  }

  /**
   * Returns why either of the two transports could not carry this node's frames once it is a
   * member, if so. A member may come to depend on each.
   */
  @Override
  public Optional<String> membershipProblem() {
    return first.membershipProblem().or(second::membershipProblem);
  }

  /** Reports a problem only while both transports have one. */
  @Override
  public void reportTo(Consumer<Optional<String>> listener) {
    problem.reportTo(listener);
  }

  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
    }
    Optional.ofNullable(router).ifPresent(FallbackTransportRouter::close);
    timer.stop();
    try {
      first.close();
    } finally {
      second.close();
    }
  }
}
