package io.hotshot4j.runtime.internal.channel;

import io.hotshot4j.api.MessageChannel;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.runtime.internal.application.CallbackFailureReporter;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.inbox.InboxFrame;
import io.hotshot4j.runtime.internal.inbox.InboxLimits;
import io.hotshot4j.runtime.internal.inbox.MessageInbox;
import io.hotshot4j.runtime.internal.lane.Loop;
import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.support.internal.text.FailureStackLog;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.time.Backoff;
import io.hotshot4j.support.internal.time.TokenBucket;
import io.hotshot4j.support.internal.transport.SideChannels;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * One message channel of the application, with a rate limit and a queue for each sender.
 * Thread-safe.
 */
final class ApplicationChannel implements MessageChannel {
  /**
   * The bytes that each message is charged in addition to its length, so that empty messages count
   * against the rate limit.
   */
  private static final int OVERHEAD_BYTES = 256;

  private static final int MAX_QUEUED = 4_096;
  private static final long SECOND = 1_000_000_000;

  private record Repeat(Bytes message, BooleanSupplier condition, Backoff pauses, long dueNanos) {
    Repeat dueAt(long nanos) {
      return new Repeat(message, condition, pauses, nanos);
    }
  }

  /** Calls the receiver. */
  final Loop loop;

  private final NodeContext node;
  private final int number;
  private final int rate;
  private final BiConsumer<PublicKey, Bytes> receiver;
  private final MessageInbox inbox;
  private final CallbackFailureReporter failures;
  private final FailureStackLog stacks = new FailureStackLog();
  private final TokenBucket own;
  private final TokenBucket ownRepeats;
  private final TokenBucket observers;
  private final Map<PeerId, TokenBucket> members = new ConcurrentHashMap<>();
  private final Map<Bytes, Repeat> repeats = Collections.synchronizedMap(new LinkedHashMap<>());

  /** The time of the next round of repeats. Only the loop uses it. */
  private long roundNanos;

  ApplicationChannel(
      NodeContext node, int number, int rate, BiConsumer<PublicKey, Bytes> receiver) {
    this.node = node;
    this.number = number;
    this.rate = rate;
    this.receiver = receiver;
    inbox = new MessageInbox(List.of(), limits(0), node.net().nonMembers()::account);
    failures = new CallbackFailureReporter(node.reporter()::trouble, node::nanoTime);
    own = new TokenBucket(rate, rate, node::nanoTime);
    ownRepeats = new TokenBucket(rate / 2, rate / 2, node::nanoTime);
    roundNanos = node.nanoTime();
    observers = allowance();
    loop = node.scheduling().loop("channel" + number, this::deliver, node::fail);
  }

  /**
   * Creates the rate limiter for incoming messages. It allows twice the sender's burst, because the
   * network may bunch messages.
   */
  private TokenBucket allowance() {
    return new TokenBucket(2L * rate, rate, node::nanoTime);
  }

  private static InboxLimits limits(int members) {
    // A quarter of the memory that consensus messages may take.
    long bytes = InboxLimits.of(members + 1, 4 * MAX_MESSAGE_BYTES).bytes() / 4;
    return new InboxLimits(MAX_QUEUED, bytes);
  }

  void setMembers(List<PeerId> peers) {
    members.keySet().retainAll(Set.copyOf(peers));
    peers.forEach(peer -> members.computeIfAbsent(peer, _ -> allowance()));
    inbox.setMembers(peers, limits(peers.size()));
  }

  void onMessage(PeerId from, Bytes message) {
    if ((members.containsKey(from) || node.net().submitterPolicy().allowsObserver(from))
        && charge(members.getOrDefault(from, observers), message)
        && inbox.offer(from, message)) {
      loop.wake();
    }
  }

  private synchronized boolean charge(TokenBucket allowance, Bytes message) {
    boolean isOpen = allowance.nanosUntilOpen() == 0;
    if (isOpen) {
      allowance.take(OVERHEAD_BYTES + message.length());
    }
    return isOpen;
  }

  private long deliver() {
    long now = node.nanoTime();
    if (roundNanos - now <= 0 && !repeats.isEmpty()) {
      roundNanos = now + SECOND;
      repeat(now);
    }
    InboxFrame next = inbox.poll();
    if (next == null) {
      return repeats.isEmpty() ? Turn.IDLE : Math.max(0, roundNanos - now);
    }
    inbox.release(next);
    try {
      receiver.accept(new PublicKey(Bytes.wrap(next.from().toByteArray())), next.bytes());
    } catch (Exception | StackOverflowError e) {
      // Failure policy: whatever the application's receiver throws is only reported, because a
      // peer's message must not stop the node. A Kotlin receiver can throw checked exceptions too.
      stacks.log(e);
      failures.report(
          "the receiver of channel %s failed on a message from %s: %s"
                  .formatted(number, next.from(), FailureText.describe(e))
              + ". The node continues; fix the receiver");
    }
    return 0;
  }

  @Override
  public SendResult send(PublicKey to, Bytes message) {
    return transmit(message, frame -> node.components().transport().send(to.toPeerId(), frame));
  }

  @Override
  public SendResult broadcast(Bytes message) {
    return transmit(
        message,
        frame -> node.components().transport().broadcast(ApplicationChannels.TOPIC, frame));
  }

  @Override
  public void broadcastWhile(Bytes message, BooleanSupplier condition) {
    Objects.requireNonNull(condition, "condition");
    var pauses = new Backoff(2 * SECOND, 30 * SECOND);
    long due = node.nanoTime() + (broadcast(message) == SendResult.SENT ? pauses.next() : 0);
    if (node.lifecycle().isRunning()) {
      var next = new Repeat(message, condition, pauses, due);
      repeats.merge(
          message, next, (old, it) -> old.dueNanos - due < 0 ? it.dueAt(old.dueNanos) : it);
      loop.wake();
    }
  }

  private boolean holds(BooleanSupplier condition) {
    try {
      return condition.getAsBoolean();
    } catch (Exception | StackOverflowError e) {
      // Failure policy: as for the receiver. The message is released, so that it cannot leak.
      stacks.log(e);
      failures.report(
          "a condition of broadcastWhile on channel %s failed: %s"
                  .formatted(number, FailureText.describe(e))
              + ". Its message is not sent again; fix the condition");
      return false;
    }
  }

  /**
   * Releases the repeats whose condition has ended, and sends those that are due. Holds no lock.
   */
  private void repeat(long now) {
    List<Repeat> all = new ArrayList<>(repeats.values());
    // The longest overdue goes first, so that messages which stay for ever starve no other.
    all.sort(Comparator.comparingLong(it -> it.dueNanos - now));
    for (Repeat it : all) {
      if (!holds(it.condition)) {
        repeats.remove(it.message, it);
      } else if (it.dueNanos - now <= 0 && charge(ownRepeats, it.message)) {
        // This may go into debt, so that new messages cannot starve the repeats.
        own.take(OVERHEAD_BYTES + it.message.length());
        node.components().transport().broadcast(ApplicationChannels.TOPIC, frame(it.message));
        repeats.replace(it.message, it, it.dueAt(now + it.pauses.next()));
      }
    }
  }

  private SendResult transmit(Bytes message, Function<ByteBuffer, SendResult> transport) {
    if (message.length() > MAX_MESSAGE_BYTES) {
      throw new IllegalArgumentException(
          "a message must have at most %s bytes, not %s"
              .formatted(MAX_MESSAGE_BYTES, message.length()));
    }
    if (!node.lifecycle().isRunning()) {
      return SendResult.CLOSED;
    }
    if (!charge(own, message)) {
      return SendResult.BACK_PRESSURED;
    }
    return transport.apply(frame(message));
  }

  private ByteBuffer frame(Bytes message) {
    return new CanonicalWriter(ApplicationChannels.HEADER_BYTES + message.length())
        .u8(SideChannels.APPLICATION)
        .u8(number)
        .raw(message)
        .toBytes()
        .toFrame();
  }
}
