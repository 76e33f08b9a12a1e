package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.core.internal.SlowLinkTransitTime;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.net.NonMemberSendLimits;
import io.hotshot4j.runtime.internal.net.OutboundSender;
import io.hotshot4j.runtime.internal.net.RequestServer;
import io.hotshot4j.runtime.internal.net.ResponseBuilder;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.snapshot.InMemorySnapshotManager;
import io.hotshot4j.runtime.internal.snapshot.SnapshotManager;
import io.hotshot4j.runtime.internal.verify.PendingRequests;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How many bytes a node gives to those who ask, counted in virtual time. */
class ServingTest {
  private static final int LENGTH = 12;
  private static final long SECOND = 1_000_000_000L;
  private static final long MIB = 1 << 20;
  private static final int MEMBERS = 4;

  private final List<KeyPair> keys =
      IntStream.range(0, 200).mapToObj(Ed25519::insecureKeyPair).toList();
  private final Genesis genesis =
      Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(keys.subList(0, MEMBERS))));
  private final History history = new History(genesis, keys, 3, LENGTH, "x".repeat(900_000));
  private final MemoryStorage storage = MemoryStorage.create(0);
  private final VirtualScheduling scheduling = new VirtualScheduling();
  private final Counting network = new Counting();
  private final NonMemberSendLimits nonMembers =
      new NonMemberSendLimits(
          keys.subList(0, MEMBERS).stream().map(ServingTest::peer).toList(), scheduling::nanoTime);
  private final OutboundSender outbound =
      new OutboundSender(
          network,
          new WireCodec(WireLimits.of(genesis, Ed25519.quorumScheme())),
          peer(keys.getFirst()),
          new PendingRequests(),
          nonMembers,
          scheduling::nanoTime);

  /** Counts the bytes for each peer. */
  private static final class Counting implements Transport {
    final Map<PeerId, Long> bytes = new HashMap<>();

    long to(PeerId peer) {
      return bytes.getOrDefault(peer, 0L);
    }

    long toAll() {
      return bytes.values().stream().mapToLong(Long::longValue).sum();
    }

    @Override
    public CompletionStage<Void> start(Set<Topic> topics, InboundHandler handler) {
      return CompletableFuture.completedStage(null);
    }

    @Override
    public SendResult send(PeerId to, ByteBuffer frame) {
      bytes.merge(to, (long) frame.remaining(), Long::sum);
      return SendResult.SENT;
    }

    @Override
    public SendResult broadcast(Topic topic, ByteBuffer frame) {
      throw new AssertionError("nobody asked for a broadcast");
    }

    @Override
    public int maxFrameLength() {
      return Integer.MAX_VALUE;
    }

    @Override
    public void close() {}
  }

  private static PeerId peer(KeyPair key) {
    return key.publicKey().toPeerId();
  }

  private PeerId peer(int index) {
    return peer(keys.get(index));
  }

  @BeforeEach
  void fill() throws IOException {
    history.writeTo(storage, 0, LENGTH);
    storage.recover();
  }

  private RequestServer server() {
    Lane lane = scheduling.lane("test", ServingTest::fail);
    Tally tally = new Tally();
    SnapshotManager snapshots =
        new InMemorySnapshotManager(
            storage,
            tally,
            NodeOptions.defaults().withSnapshotEvery(1),
            256 << 10,
            lane,
            lane,
            scheduling::nanoTime,
            _ -> {});
    snapshots.onApplied(
        new DecidedBlock(
            history.block(LENGTH), Payload.parse(history.payload(LENGTH)), history.proof(LENGTH)),
        new BlockHeight(LENGTH));
    scheduling.advance(SECOND);
    return server(snapshots);
  }

  private RequestServer server(SnapshotManager snapshots) {
    return new RequestServer(
        new ResponseBuilder(
            new BlockLogReader(storage, history.block(LENGTH)),
            _ -> PayloadAssignment.of(genesis, keys.getFirst().publicKey()),
            _ -> Optional.empty(),
            snapshots),
        outbound,
        nonMembers,
        scheduling,
        ServingTest::fail);
  }

  private static void fail(Throwable cause) {
    throw new AssertionError(cause);
  }

  /** Reconnects before the request, so that only the rate limits can withhold the answer. */
  private void ask(RequestServer server, PeerId from, Message request) {
    outbound.onPeer(from);
    server.onRequest(from, request);
  }

  /** A hundred who are no members ask for everything there is, ten times a second each. */
  @Test
  void allWhoAreNoMembersGetLittleTogether() {
    RequestServer server = server();
    List<Message> requests =
        List.of(
            new RangeRequest(new BlockHeight(1)),
            new BlockRequest(history.block(5).commitment(), true),
            new BlockRequest(history.block(6).commitment(), false),
            SnapshotRequest.OFFER);
    Certificates certificates = new Certificates(genesis.quorumCertificate(), Optional.empty());
    for (int tenth = 0; tenth < 300; tenth++) {
      for (int nonMember = 100; nonMember < 200; nonMember++) {
        ask(server, peer(nonMember), requests.get((tenth + nonMember) % requests.size()));
        outbound.send(Recipients.only(peer(nonMember)), certificates);
      }
      scheduling.advance(SECOND / 10);
    }
    long got = network.toAll();
    assertTrue(got < 33 * MIB, got + " bytes in 30 s");
    assertTrue(got > 20 * MIB, got + " bytes in 30 s: they may have what there is for them");
  }

  /**
   * The flood asks for whole blocks, with one key or with a new key each time. The observer asks
   * for a header, and again 300 ms after each answer or after a second without one.
   */
  @ParameterizedTest
  @CsvSource({"false, 60", "true, 10"})
  void aFloodOfRequestsLeavesRoomForAnObserver(boolean changingKeys, int minAnswers) {
    RequestServer server = server();
    PeerId observer = peer(100);
    int answers = 0;
    long before = 0;
    int due = 0;
    for (int tick = 0; tick < 600; tick++) {
      for (int i = 0; i < 10; i++) {
        int key = changingKeys ? 10 * tick + i : 0;
        ask(
            server,
            PeerId.of(ByteBuffer.allocate(4).putInt(key).array()),
            new BlockRequest(history.block(1 + i).commitment(), true));
      }
      if (network.to(observer) > before) {
        before = network.to(observer);
        answers++;
        due = tick + 6;
      } else if (tick >= due) {
        ask(server, observer, new BlockRequest(history.block(1).commitment(), false));
        due = tick + 20;
      }
      scheduling.advance(SECOND / 20);
    }
    assertTrue(answers >= minAnswers, answers + " answers in 30 s");
    assertTrue(network.toAll() < 33 * MIB, network.toAll() + " bytes in 30 s");
  }

  @Test
  void requestsOfOthersDoNotKeepCertificatesFromAnObserver() {
    RequestServer server = server();
    for (int height = 1; height <= 8; height++) {
      ask(server, peer(101), new RangeRequest(new BlockHeight(height)));
    }
    scheduling.advance(SECOND / 10);
    Certificates certificates = new Certificates(genesis.quorumCertificate(), Optional.empty());
    assertEquals(SendResult.SENT, outbound.send(Recipients.only(peer(100)), certificates));
  }

  @Test
  @Tag("slow")
  void whoFollowsABusyNetworkGetsMore() {
    RequestServer server = server();
    for (int tenth = 0; tenth < 300; tenth++) {
      nonMembers.onDecided(4 * MIB);
      ask(server, peer(100), new RangeRequest(new BlockHeight(1)));
      scheduling.advance(SECOND / 10);
    }
    long got = network.toAll();
    assertTrue(got > 200 * MIB, got + " bytes while 1,200 MiB were decided");
    assertTrue(got < 340 * MIB, got + " bytes while 1,200 MiB were decided");
  }

  /** One member asks for far more than it could ever take, the others one thing at a time. */
  @Test
  @Tag("slow")
  void membersGetTheSameEach() {
    RequestServer server = server();
    long seconds = 5;
    long[] before = new long[MEMBERS];
    for (int millis = 0; millis < 1_000 * seconds; millis++) {
      for (int height = 1; height <= LENGTH; height++) {
        ask(server, peer(1), new BlockRequest(history.block(height).commitment(), true));
        ask(server, peer(100), new RangeRequest(new BlockHeight(height)));
      }
      for (int member = 2; member < MEMBERS; member++) {
        long got = network.to(peer(member));
        if (millis == 0 || got > before[member]) {
          before[member] = got;
          ask(server, peer(member), new RangeRequest(new BlockHeight(1 + millis % LENGTH)));
        }
      }
      scheduling.advance(SECOND / 1_000);
    }
    for (int member = 1; member < MEMBERS; member++) {
      long got = network.to(peer(member));
      assertTrue(got > 18 * seconds * MIB, "member " + member + " got " + got + " bytes");
    }
  }

  /** Whoever was away asks for one range after the other. */
  @Test
  @Tag("slow")
  void aMemberThatCatchesUpGetsGigabytesInAMinute() {
    RequestServer server = server();
    long before = -1;
    for (int millis = 0; millis < 10_000; millis++) {
      if (network.to(peer(3)) > before) {
        before = network.to(peer(3));
        ask(server, peer(3), new RangeRequest(new BlockHeight(1 + millis % LENGTH)));
      }
      scheduling.advance(SECOND / 1_000);
    }
    long got = network.to(peer(3));
    assertTrue(got > 600 * MIB, got + " bytes in 10 s");
  }

  /** Sends a request, and returns the number of blocks in its answer. */
  private long blocksFor(RequestServer server, int member, int height) {
    long before = network.toAll();
    server.onRequest(peer(member), new RangeRequest(new BlockHeight(height)));
    scheduling.advance(SECOND / 100);
    return (network.toAll() - before) / 900_000;
  }

  @Test
  void theSameRequestIsAnsweredOnceWhileItWaits() {
    RequestServer server = server();
    for (int i = 0; i < 100; i++) {
      server.onRequest(peer(1), new RangeRequest(new BlockHeight(2)));
    }
    scheduling.advance(SlowLinkTransitTime.MAX_NANOS);
    long one = network.toAll();
    server.onRequest(peer(1), new RangeRequest(new BlockHeight(2)));
    scheduling.advance(SECOND);
    assertEquals(2 * one, network.toAll());
  }

  /** A block is in transit for 6.7 s, and one behind it for 13.9 s. */
  @Test
  void anAnswerIsRepeatedOnlyOnceItAndThoseBeforeItMustHaveArrived() {
    RequestServer server = server();
    assertEquals(1, blocksFor(server, 1, 2));
    assertEquals(1, blocksFor(server, 1, 3));
    assertEquals(1, blocksFor(server, 2, 2));
    scheduling.advance(6 * SECOND);
    assertEquals(0, blocksFor(server, 1, 2));
    scheduling.advance(SECOND);
    assertEquals(0, blocksFor(server, 1, 3));
    assertEquals(1, blocksFor(server, 2, 2));
    scheduling.advance(7 * SECOND);
    assertEquals(0, blocksFor(server, 2, 2), "the wait has doubled");
    assertEquals(1, blocksFor(server, 1, 3));
  }

  @Test
  void aChunkOfASnapshotIsRepeatedAtOnce() throws IOException {
    var node = new StreamingNode(scheduling, new StreamedTally(List.of(1 << 20)));
    var request = new SnapshotRequest(node.snapshotUpTo(1).offer().hash(), 1);
    RequestServer server = server(node.snapshots);
    for (int i = 0; i < 2; i++) {
      long before = network.toAll();
      server.onRequest(peer(1), request);
      scheduling.advance(SECOND / 100);
      assertTrue(network.toAll() - before > SlowLinkTransitTime.PROMPT_BYTES);
    }
  }

  @Test
  void anAnswerIsRepeatedAtOnceOnANewConnection() {
    RequestServer server = server();
    assertEquals(1, blocksFor(server, 1, 2));
    outbound.onPeer(peer(1));
    assertEquals(1, blocksFor(server, 1, 2));
  }

  @ParameterizedTest
  @CsvSource({"15, 1", "17, 8"})
  void nonMembersShareAHigherRateForLargeStreamedSnapshots(int mib, int mibPerSecond)
      throws IOException {
    var node = new StreamingNode(scheduling, new StreamedTally(Collections.nCopies(mib, 1 << 20)));
    Hash id = node.snapshotUpTo(1).offer().hash();
    RequestServer server = server(node.snapshots);
    for (int piece = 0; piece < 100; piece++) {
      for (int nonMember = 100; nonMember < 110; nonMember++) {
        server.onRequest(peer(nonMember), new SnapshotRequest(id, piece));
      }
      scheduling.advance(SECOND / 25);
    }
    assertEquals(4.0 * mibPerSecond, (double) network.toAll() / MIB, 1.5);
  }
}
