package io.hotshot4j.transport;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullUnmarked;

/**
 * Carries opaque frames between peers. It may lose, duplicate, delay and reorder frames, but must
 * not alter them. A frame that is sent repeatedly to a present peer eventually arrives.
 *
 * <p>Threads: {@link #start} is called once, by one thread. {@link #send} and {@link #broadcast}
 * may be called concurrently; they never block and never throw because of a network failure. They
 * work on an interrupted thread and keep its interrupt status. The queues for a peer are bounded,
 * and a peer that does not read must not stop delivery to others.
 */
public interface Transport extends AutoCloseable {
  /**
   * Subscribes to the topics and starts delivery. The stage completes when frames can be received,
   * or fails with a {@link TransportException}. The stage of a second call, or of one after {@link
   * #close}, fails in that way, and the call changes nothing.
   */
  @NullUnmarked
  CompletionStage<Void> start(Set<Topic> topics, InboundHandler handler);

  /**
   * Sends a frame to one peer. Sending to the local peer returns {@link SendResult#UNREACHABLE}.
   *
   * @throws IllegalArgumentException if the frame is longer than {@link #maxFrameLength()} or is
   *     not a heap buffer
   */
  SendResult send(PeerId to, ByteBuffer frame);

  /**
   * Sends a frame to every other subscriber of the topic, on a best-effort basis.
   *
   * @throws IllegalArgumentException in the same cases as {@link #send}
   */
  SendResult broadcast(Topic topic, ByteBuffer frame);

  /** Returns the maximum frame length in bytes, which is at least 1 MiB and never falls. */
  int maxFrameLength();

  /**
   * Provides a limit on the size of blocks, once a raise to it is pending or final. On return,
   * {@link #maxFrameLength} should allow for such a block with its header and certificates. A limit
   * that is not above all earlier ones changes nothing. May be called before {@link #start}. Does
   * not block. The default does nothing, so the node is ready only for blocks that already fit. A
   * transport that wraps another must pass this call on.
   *
   * <p>A peer that is behind gets this call later than others, and meanwhile may be sent frames
   * that are too long for it. It may drop those, but must go on receiving the sender's other
   * frames.
   */
  default void onBlockLimit(int maxBlockBytes) {}

  /**
   * Returns why blocks of this size would not reach other peers although {@link #maxFrameLength}
   * allows for them, and what to do: for example, a server needs more memory. Called after {@link
   * #onBlockLimit}, and only for a size above that of the genesis. The node does not announce that
   * it is ready for such blocks until the result is empty, which is the default. Any thread may
   * call this. It does not block. A transport that wraps another must pass this call on.
   */
  default Optional<String> blockLimitProblem(int maxBlockBytes) {
    return Optional.empty();
  }

  /**
   * Replaces the topics given to {@link #start}, when a node's role changes with an epoch. Does not
   * block. The default does nothing, and the node then fetches what it does not receive.
   */
  default void subscribe(Set<Topic> topics) {}

  /**
   * Provides the verified end of an epoch, which names the next committee, for transports that
   * treat members differently from other peers. Called for each epoch in ascending order, starting
   * with epoch 1: before {@link #start} for the ends that the node has stored, and later as it
   * learns them. Does not block. Peers that are {@linkplain #onMembersNamed named} or {@linkplain
   * #onFormerMembers leaving} must stay reachable.
   *
   * @param end a heap buffer with an encoded {@code EpochEnd}, which the transport may keep
   */
  default void onEpochEnd(ByteBuffer end) {}

  /**
   * Provides the members of the next committee while a membership change is due. They must be able
   * to connect before their epoch begins. The set replaces the previous one, and is empty once no
   * change is due. Does not block. A transport that wraps another must pass this call on. It may
   * add keys that need to connect for a similar reason, such as those of a stake table.
   */
  default void onMembersNamed(Set<PeerId> members) {}

  /**
   * Provides the former members that must still be able to connect, because they may hold blocks or
   * signatures that the network needs. The set replaces the previous one. Called before each {@link
   * #onEpochEnd}, and when the set shrinks. Does not block. A transport that wraps another must
   * pass this call on; the bundled transports admit all former members until they get it.
   */
  default void onFormerMembers(Set<PeerId> leaving) {}

  /**
   * Returns whether the node may take transactions from a peer that is not and never was a member.
   * A transport that lets some peers only follow the chain returns false for them, and for peers
   * that it does not know. The default is true. Any thread may call this. A transport that wraps
   * another must pass this call on.
   */
  default boolean maySubmit(PeerId observer) {
    return true;
  }

  /**
   * Returns why the members would not take transactions from this node while it is an observer: for
   * example, all that it reaches have said that it {@linkplain #maySubmit may not submit}. The node
   * refuses submissions until the result is empty, which is the default. Any thread may call this,
   * for each transaction. It does not block. A transport that wraps another must pass this call on.
   */
  default Optional<String> submissionProblem() {
    return Optional.empty();
  }

  /**
   * Provides the peers that the operator has denied, before {@link #start}. The node ignores them
   * in any case; a transport that authenticates its peers should also refuse their connections. A
   * transport that wraps another must pass this call on.
   */
  default void deny(Set<PeerId> peers) {}

  /**
   * Returns how long after {@link #start} a running peer may still need to become reachable. A node
   * that could bootstrap a network by itself waits that long for peers that know an existing one,
   * but at most 90 seconds. The answer may change: it should be longer than that while a known peer
   * has not been reached. The default is 10 seconds. Any thread may call this. A transport that
   * wraps another should pass this call on.
   */
  default Duration discoveryTime() {
    return Duration.ofSeconds(10);
  }

  /**
   * Returns whether all peers are in this JVM; false by default. Such a network ends with the JVM,
   * so its members can bootstrap it with any key and a storage in memory. A transport that wraps
   * another should pass this call on.
   */
  default boolean staysInJvm() {
    return false;
  }

  /**
   * Returns why this transport could not carry a member's frames, while {@link #onMembersNamed}
   * lists this node as an upcoming member: for example, a message broker denies it a member's
   * permissions. The node does not announce that it is ready for the change until the result is
   * empty, which is the default. Any thread may call this. It does not block. A transport that
   * wraps another must pass this call on.
   */
  default Optional<String> membershipProblem() {
    return Optional.empty();
  }

  /**
   * Stops delivery and all threads of this transport, and waits for running callbacks. It may be
   * called without {@link #start}, and from a callback, for which it then does not wait.
   */
  @Override
  void close();
}
