package io.hotshot4j.runtime.internal.channel;

import io.hotshot4j.api.MessageChannel;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.runtime.internal.apply.CallbackFailureReporter;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.inbox.InboxFrame;
import io.hotshot4j.runtime.internal.inbox.InboxLimits;
import io.hotshot4j.runtime.internal.inbox.MessageInbox;
import io.hotshot4j.runtime.internal.lane.Loop;
import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.support.internal.text.FailureStackLog;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.time.TokenBucket;
import io.hotshot4j.support.internal.transport.SideChannels;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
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
  private final TokenBucket observers;
  private final Map<PeerId, TokenBucket> members = new ConcurrentHashMap<>();

  ApplicationChannel(
      NodeContext node, int number, int rate, BiConsumer<PublicKey, Bytes> receiver) {
    this.node = node;
    this.number = number;
    this.rate = rate;
    this.receiver = receiver;
    inbox = new MessageInbox(List.of(), limits(0), node.net().nonMembers()::account);
    failures = new CallbackFailureReporter(node.reporter()::trouble, node::nanoTime);
    own = new TokenBucket(rate, rate, node::nanoTime);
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
    peers.forEach(peer -> members.computeIfAbsent(peer, any -> allowance()));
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
    InboxFrame next = inbox.poll();
    if (next == null) {
      return Turn.IDLE;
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
    return transport.apply(
        new CanonicalWriter(ApplicationChannels.HEADER_BYTES + message.length())
            .u8(SideChannels.APPLICATION)
            .u8(number)
            .raw(message)
            .toBytes()
            .toFrame());
  }
}
