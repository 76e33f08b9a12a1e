package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NotAdmittedException;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.ForwardingTransport;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A single member, and two observers of which only the first may submit. */
class AdmissionTest {
  private final TestNetwork network = TestNetwork.of(1);
  private final Set<PeerId> deniedToTransport = ConcurrentHashMap.newKeySet();
  private final Set<PeerId> banned = ConcurrentHashMap.newKeySet();
  private volatile @Nullable InboundHandler handler;
  private volatile Optional<String> problem = Optional.empty();

  @AfterEach
  void close() {
    network.close();
  }

  private PeerId peer(int index) {
    return network.keys.get(index).publicKey().toPeerId();
  }

  /** Like a relay, this transport refuses no connection. */
  private NodeBuilder member(Set<PeerId> readers) {
    Ledger ledger = new Ledger();
    network.ledgers.put(0, ledger);
    return HotShot.node(network.genesis)
        .crypto(Ed25519.suite(network.keys.get(0)))
        .options(network.options)
        .application(ledger)
        .storage(MemoryStorage.create())
        .transport(
            new ForwardingTransport(network.network.endpoint(peer(0))) {
              @Override
              public boolean maySubmit(PeerId observer) {
                return !readers.contains(observer);
              }

              @Override
              public void deny(Set<PeerId> peers) {
                deniedToTransport.addAll(peers);
              }

              @Override
              public CompletionStage<Void> start(Set<Topic> topics, InboundHandler engine) {
                handler = engine;
                return super.start(topics, recordingBans(engine));
              }
            });
  }

  private InboundHandler recordingBans(InboundHandler engine) {
    return new InboundHandler() {
      @Override
      public Admission onFrame(PeerId from, ByteBuffer frame) {
        Admission answer = engine.onFrame(from, frame);
        if (answer == Admission.BANNED) {
          banned.add(from);
        }
        return answer;
      }

      @Override
      public void onPeer(PeerId peer, boolean present) {
        engine.onPeer(peer, present);
      }
    };
  }

  private void submitAtBothObservers(NodeBuilder member) {
    network.nodes.put(0, member.start());
    network.start(1);
    network.start(2);
    network.submit(2, "refused", 1);
    network.submit(1, "admitted", 1);
  }

  private void assertOnlyTheFirstIsDecided() {
    Await.until("a decision", () -> network.ledger(0).transactions.contains("admitted0"));
    assertFalse(network.node(0).isPending(Transaction.ofUtf8("refused0").hash()));
    assertEquals(List.of("admitted0"), List.copyOf(network.ledger(0).transactions));
  }

  @Test
  void anObserverThatTheTransportLetsOnlyFollowCannotSubmit() {
    submitAtBothObservers(member(Set.of(peer(2))));
    String key = network.keys.get(2).publicKey().toString();
    Await.until(
        "a rejection that names the key",
        () -> network.node(0).status().lastRejection().orElse("").contains(key));
    assertOnlyTheFirstIsDecided();
    Await.until("it follows", () -> network.ledger(2).transactions.contains("admitted0"));
  }

  @Test
  void aFrameAboveTheLimitIsDroppedAndBansItsSenderOnlyIfNoEpochAllowsIt() {
    HotShotNode node = member(Set.of()).start();
    network.nodes.put(0, node);
    InboundHandler engine = Objects.requireNonNull(handler);
    assertEquals(Admission.ACCEPTED, engine.onFrame(peer(1), ByteBuffer.allocate(16 << 20)));
    assertTrue(node.status().lastRejection().orElseThrow().contains("frame of 16777216 bytes"));
    assertEquals(
        Admission.BANNED,
        engine.onFrame(peer(1), ByteBuffer.allocate(WireLimits.MAX_RAISED_FRAME_BYTES + 1)));
  }

  private HotShotNode startWithProblem(int index) {
    Transport endpoint =
        new ForwardingTransport(network.network.endpoint(peer(index))) {
          @Override
          public Optional<String> submissionProblem() {
            return problem;
          }
        };
    HotShotNode node =
        HotShot.node(network.genesis)
            .crypto(Ed25519.suite(network.keys.get(index)))
            .options(network.options)
            .application(new Ledger())
            .storage(MemoryStorage.create())
            .transport(endpoint)
            .start();
    network.nodes.put(index, node);
    return node;
  }

  private static SubmitResult submit(HotShotNode node, String text) {
    return node.submit(Transaction.ofUtf8(text)).toCompletableFuture().join();
  }

  @Test
  void anObserverRefusesNewTransactionsThatTheMembersWouldNotTake() {
    HotShotNode member = startWithProblem(0);
    HotShotNode observer = startWithProblem(1);
    assertEquals(SubmitResult.ACCEPTED, submit(observer, "early"));
    problem = Optional.of("no place");
    Throwable refusal =
        assertThrows(CompletionException.class, () -> submit(observer, "late")).getCause();
    assertTrue(
        assertInstanceOf(NotAdmittedException.class, refusal).toString().contains("no place"));
    assertEquals(SubmitResult.DUPLICATE, submit(observer, "early"));
    assertEquals(
        SubmitResult.ACCEPTED,
        observer.resubmit(Transaction.ofUtf8("stored")).toCompletableFuture().join());
    assertEquals(SubmitResult.ACCEPTED, submit(member, "late"));
  }

  @Test
  void aDeniedKeyIsIgnoredEvenIfTheTransportAdmitsIt() {
    submitAtBothObservers(member(Set.of()).deny(List.of(network.keys.get(2).publicKey())));
    Await.until("a frame from the denied key", () -> banned.contains(peer(2)));
    assertOnlyTheFirstIsDecided();
    assertEquals(Set.of(peer(2)), deniedToTransport);
    assertTrue(network.node(0).status().peersPresent() <= 1);
  }
}
