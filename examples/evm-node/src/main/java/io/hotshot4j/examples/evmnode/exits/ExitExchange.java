package io.hotshot4j.examples.evmnode.exits;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.evmnode.exits.ExitFrame.Page;
import io.hotshot4j.examples.evmnode.exits.ExitFrame.Request;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.thread.RepeatingTaskThread;
import io.hotshot4j.support.internal.transport.SideChannels;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves and fetches the proofs of withdrawals over the node's transport, on a thread of its own.
 */
public final class ExitExchange implements NodeExtension {
  private static final Logger LOG = LoggerFactory.getLogger(ExitExchange.class);
  private static final Topic TOPIC = new Topic("evm-exits");
  private static final Duration TICK = Duration.ofMillis(100);
  private static final int MAX_OTHERS = 4;
  private static final int MAX_REQUEST_BYTES = 64;

  /** Gives the number of an execution block, if this node's client has it. */
  @FunctionalInterface
  public interface Numbers {
    /** Looks a block up by its hash. */
    OptionalLong of(Hash block) throws IOException;
  }

  private record Slot(PeerId peer, boolean isRequest) {}

  private final Exits exits;
  private final Numbers numbers;
  private final BooleanSupplier isReady;

  /** Each member's latest request and page, and the requests of a few others. Guarded by this. */
  private final Map<Slot, Bytes> waiting = new LinkedHashMap<>();

  private volatile Set<PeerId> members = Set.of();
  private volatile Optional<Transport> transport = Optional.empty();

  /**
   * Creates the extension.
   *
   * @param isReady whether the chain follows L1, and this node's block tree is confirmed
   */
  public ExitExchange(Exits exits, Numbers numbers, BooleanSupplier isReady) {
    this.exits = exits;
    this.numbers = numbers;
    this.isReady = isReady;
  }

  @Override
  public Transport wrapTransport(NodeRun run, Transport inner) {
    transport = Optional.of(SideChannels.register(inner, TOPIC, ExitFrame.MARK, this::offer));
    return transport.orElseThrow();
  }

  private synchronized void offer(PeerId from, ByteBuffer frame) {
    boolean isRequest =
        frame.remaining() > 1
            && frame.remaining() <= MAX_REQUEST_BYTES
            && frame.get(frame.position() + 1) == 1;
    if (members.contains(from)
        || (isRequest
            && waiting.keySet().stream().filter(it -> !members.contains(it.peer())).count()
                < MAX_OTHERS)) {
      byte[] copy = new byte[frame.remaining()];
      frame.duplicate().get(copy);
      waiting.put(new Slot(from, isRequest), Bytes.wrap(copy));
    }
  }

  private synchronized Map<Slot, Bytes> drain() {
    Map<Slot, Bytes> all = new LinkedHashMap<>(waiting);
    waiting.clear();
    return all;
  }

  @Override
  public void attach(NodeRun run, HotShotNode engine) {
    PeerId self = run.crypto().signer().publicKey().toPeerId();
    ExitFetch fetch = new ExitFetch(exits, numbers, this::send);
    run.own(
            new RepeatingTaskThread(
                "hotshot-exits",
                () -> {
                  members =
                      engine.epochs().latest().committee().members().stream()
                          .map(it -> it.key().toPeerId())
                          .filter(it -> !it.equals(self))
                          .collect(Collectors.toUnmodifiableSet());
                  return isReady.getAsBoolean() ? round(fetch) : TICK;
                },
                defect -> {
                  LOG.error(
                      "exchanging the proofs of withdrawals failed; the node tries again."
                          + " Please report this bug with the stack trace",
                      defect);
                  return Duration.ofSeconds(10);
                }))
        .start();
  }

  /** The pause grows with the work, so peers get at most a quarter of a core. */
  private Duration round(ExitFetch fetch) {
    long began = System.nanoTime();
    drain().forEach((slot, frame) -> handle(fetch, slot.peer(), frame));
    Duration work = Duration.ofNanos(System.nanoTime() - began);
    try {
      fetch.tick(members);
    } catch (IOException | DecodeException | QueryException e) {
      LOG.debug("cannot ask for the proofs of withdrawals: {}", FailureText.text(e));
    }
    return TICK.plus(work.multipliedBy(3));
  }

  private void handle(ExitFetch fetch, PeerId from, Bytes encoded) {
    try {
      ExitFrame frame = ExitFrame.decode(encoded);
      switch (frame) {
        case Request request ->
            new ExitPages(exits).answer(request).ifPresent(page -> send(from, page));
        case Page page -> fetch.onPage(from, page);
      }
    } catch (IOException | DecodeException | QueryException e) {
      LOG.debug("cannot exchange proofs of withdrawals with {}: {}", from, FailureText.text(e));
    }
  }

  private void send(PeerId to, ExitFrame frame) {
    Bytes encoded = frame.encoded();
    transport
        .filter(it -> encoded.length() <= it.maxFrameLength())
        .ifPresent(it -> it.send(to, encoded.toFrame()));
  }
}
