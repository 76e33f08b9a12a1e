package io.hotshot4j.transport.tcp.internal.fallback;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.tcp.internal.PeerDiscovery;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A router with a fake clock, and one peer that both transports reach. */
class FallbackTransportRouterTest implements InboundHandler {
  private static final PeerId PEER = PeerId.of(new byte[] {1});
  private static final Topic TOPIC = new Topic("test");
  private static final ByteBuffer SMALL = ByteBuffer.allocate(10);
  private static final ByteBuffer LARGE = ByteBuffer.allocate(PeerFailoverState.SMALL_BYTES + 1);

  private long now;
  private final Fake first = new Fake();
  private final Fake second = new Fake();
  private final List<ByteBuffer> delivered = new ArrayList<>();
  private final List<Boolean> notices = new ArrayList<>();
  private final FallbackTransportRouter router =
      new FallbackTransportRouter(first, second, PeerDiscovery.NONE, this, () -> now);
  private final InboundHandler fromFirst = router.handler(true);
  private final InboundHandler fromSecond = router.handler(false);

  private static final class Fake implements Transport {
    final List<ByteBuffer> sent = new ArrayList<>();
    boolean allowsSubmitting = true;

    @Override
    public CompletionStage<Void> start(Set<Topic> topics, InboundHandler handler) {
      return CompletableFuture.completedStage(null);
    }

    @Override
    public SendResult send(PeerId to, ByteBuffer frame) {
      sent.add(frame);
      return SendResult.SENT;
    }

    @Override
    public SendResult broadcast(Topic topic, ByteBuffer frame) {
      return send(PEER, frame);
    }

    @Override
    public boolean maySubmit(PeerId observer) {
      return allowsSubmitting;
    }

    @Override
    public int maxFrameLength() {
      return 1 << 20;
    }

    @Override
    public void close() {}
  }

  @Override
  public Admission onFrame(PeerId from, ByteBuffer frame) {
    delivered.add(frame);
    return Admission.ACCEPTED;
  }

  @Override
  public void onPeer(PeerId peer, boolean present) {
    notices.add(present);
  }

  @BeforeEach
  void connect() {
    fromFirst.onPeer(PEER, true);
    fromSecond.onPeer(PEER, true);
    fromSecond.onFrame(
        PEER, FallbackTransportFrame.of(FallbackTransportFrame.GREETING, ByteBuffer.allocate(1)));
  }

  private void nextSecond(boolean isAnswered) {
    now += 1_000_000_000L;
    first.sent.clear();
    router.tick();
    if (isAnswered) {
      fromFirst.onFrame(
          PEER,
          FallbackTransportFrame.of(
              FallbackTransportFrame.ANSWER, FallbackTransportFrame.body(first.sent.getFirst())));
    }
  }

  /** Returns how many frames an action sends over each transport. */
  private List<Integer> copies(Runnable action) {
    first.sent.clear();
    second.sent.clear();
    action.run();
    return List.of(first.sent.size(), second.sent.size());
  }

  private int deliveredOfAFloodFromTheSecond() {
    delivered.clear();
    for (int i = 0; i < 500; i++) {
      fromSecond.onFrame(PEER, ByteBuffer.allocate(4).putInt(0, i));
    }
    return delivered.size();
  }

  @Test
  void onlyATransportThatReachesAnObserverLetsItSubmit() {
    first.allowsSubmitting = false;
    assertTrue(router.maySubmit(PEER));
    fromSecond.onPeer(PEER, false);
    assertFalse(router.maySubmit(PEER));
    first.allowsSubmitting = true;
    assertTrue(router.maySubmit(PEER));
    fromFirst.onPeer(PEER, false);
    assertFalse(router.maySubmit(PEER));
  }

  @Test
  void theSecondIsUsedOnlyWhileTheFirstIsInDoubt() {
    nextSecond(true);
    assertEquals(List.of(1, 0), copies(() -> router.broadcast(TOPIC, SMALL)));
    nextSecond(false);
    nextSecond(false);
    assertEquals(List.of(1, 1), copies(() -> router.send(PEER, SMALL)));
    assertEquals(List.of(0, 1), copies(() -> router.send(PEER, LARGE)));
    assertEquals(List.of(1, 1), copies(() -> router.broadcast(TOPIC, LARGE)));
    assertEquals(500, deliveredOfAFloodFromTheSecond());
    nextSecond(true);
    assertEquals(List.of(1, 0), copies(() -> router.send(PEER, LARGE)));
  }

  @Test
  void aPeerIsPresentWhileEitherTransportHasIt() {
    fromSecond.onPeer(PEER, false);
    fromSecond.onPeer(PEER, true);
    fromFirst.onPeer(PEER, false);
    assertEquals(List.of(true), notices);
    assertEquals(List.of(0, 1), copies(() -> router.send(PEER, SMALL)));
    assertEquals(List.of(1, 1), copies(() -> router.broadcast(TOPIC, SMALL)));
    fromSecond.onPeer(PEER, false);
    assertEquals(List.of(true, false), notices);
  }

  @Test
  void aFrameOverBothArrivesOnceEvenIfItLooksLikeAProbe() {
    ByteBuffer frame =
        FallbackTransportFrame.of(FallbackTransportFrame.PROBE, ByteBuffer.allocate(8));
    router.send(PEER, frame);
    fromSecond.onFrame(PEER, first.sent.getFirst().duplicate());
    fromFirst.onFrame(PEER, first.sent.getFirst().duplicate());
    assertEquals(List.of(frame), delivered);
  }

  @Test
  void aRelayCannotFloodInTheNameOfADirectPeer() {
    assertEquals(100, deliveredOfAFloodFromTheSecond());
    nextSecond(true);
    fromSecond.onPeer(PEER, false);
    assertEquals(100, deliveredOfAFloodFromTheSecond(), "nor after calling it absent");
  }

  @Test
  void aForgedGreetingGivesTheRelayNoPowerOverAPeerThatAnswersNoProbes() {
    nextSecond(false);
    nextSecond(false);
    assertEquals(List.of(1, 1), copies(() -> router.send(PEER, LARGE)));
    assertEquals(100, deliveredOfAFloodFromTheSecond());
  }

  @Test
  void probesAreAnsweredAtALimitedRate() {
    Runnable probe =
        () ->
            fromFirst.onFrame(
                PEER,
                FallbackTransportFrame.of(FallbackTransportFrame.PROBE, ByteBuffer.allocate(8)));
    for (int i = 0; i < 100; i++) {
      now += PrimaryPathFailureDetector.BUSY_INTERVAL;
      assertEquals(List.of(1, 0), copies(probe));
    }
    assertTrue(
        copies(() -> Collections.nCopies(500, probe).forEach(Runnable::run)).getFirst() <= 21);
  }
}
