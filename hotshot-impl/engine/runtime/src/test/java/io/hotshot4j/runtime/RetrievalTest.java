package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.PayloadShare;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.ShareRequest;
import io.hotshot4j.core.message.VidShare;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.runtime.internal.NoApplication;
import io.hotshot4j.runtime.internal.epoch.EpochSettings;
import io.hotshot4j.runtime.internal.epoch.EpochTable;
import io.hotshot4j.runtime.internal.inbox.InboxFrame;
import io.hotshot4j.runtime.internal.inbox.InboxLimits;
import io.hotshot4j.runtime.internal.inbox.MessageInbox;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.lane.Loop;
import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.runtime.internal.net.NonMemberSendLimits;
import io.hotshot4j.runtime.internal.net.OutboundSender;
import io.hotshot4j.runtime.internal.net.RequestServer;
import io.hotshot4j.runtime.internal.net.ResponseBuilder;
import io.hotshot4j.runtime.internal.payload.PayloadAndShareCache;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.runtime.internal.pool.ReceivedForward;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.runtime.internal.record.BlockRecord.StoredShare;
import io.hotshot4j.runtime.internal.record.ProofRecord;
import io.hotshot4j.runtime.internal.retrieval.PayloadRetrieval;
import io.hotshot4j.runtime.internal.retrieval.StoredPayloadScanner;
import io.hotshot4j.runtime.internal.snapshot.InMemorySnapshotManager;
import io.hotshot4j.runtime.internal.verify.EpochChangeMessageSink;
import io.hotshot4j.runtime.internal.verify.FrameVerifier;
import io.hotshot4j.runtime.internal.verify.PayloadCommitmentCheck;
import io.hotshot4j.runtime.internal.verify.PeerRequestSink;
import io.hotshot4j.runtime.internal.verify.PendingRequests;
import io.hotshot4j.runtime.internal.verify.RejectedFrameCounter;
import io.hotshot4j.runtime.internal.verify.ReplicaConsensusPosition;
import io.hotshot4j.runtime.internal.wire.Samples;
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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ten members retrieve payloads from each other in virtual time. Three are the DA committee. */
class RetrievalTest {
  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;
  private static final List<PublicKey> KEYS =
      IntStream.range(0, 10).mapToObj(i -> Ed25519.insecureKeyPair(i).publicKey()).toList();
  private static final Application APPLICATION = new NoApplication();

  private record Delivery(long nanos, long order, Runnable action) {}

  private final VirtualScheduling time = new VirtualScheduling();
  private final PriorityQueue<Delivery> inFlight =
      new PriorityQueue<>(
          Comparator.comparingLong(Delivery::nanos).thenComparingLong(Delivery::order));
  private final Loop network = time.loop("network", this::deliver, Assertions::fail);
  private final List<Site> sites = new ArrayList<>();
  private Genesis genesis =
      Genesis.of(Committee.ofEqualStake(KEYS)).withAvailability(Availability.committee(3));
  private long frames;
  private String padding = "";

  /** A member's log, with the parts that serve and complete it. */
  private final class Site implements Transport, PayloadRetrieval.Destination, PeerRequestSink {
    final MemoryStorage storage = MemoryStorage.create(0);
    final BlockLogReader log = new BlockLogReader(storage, genesis.block());
    final Map<Long, Payload> applied = new TreeMap<>();
    final List<BlockHeight> missing = new ArrayList<>();
    final List<Long> pruned = new ArrayList<>();
    final List<Long> unsupplied = new ArrayList<>();
    final PeerId id;
    final PayloadAssignment assignment;
    final PayloadRetrieval retrieval;
    final RequestServer server;
    final FrameVerifier reader;
    long latency = 5 * MILLI;
    boolean isSilent;
    int requests;
    int shareRequests;

    Site(PublicKey key) throws IOException {
      storage.recover();
      id = key.toPeerId();
      assignment = PayloadAssignment.of(genesis, key);
      var epochs =
          new EpochTable(
              genesis, Ed25519.quorumScheme(), storage, assignment, EpochSettings.defaults());
      var codec = new WireCodec(WireLimits.of(genesis, Ed25519.quorumScheme()));
      var pending = new PendingRequests();
      var nonMembers = new NonMemberSendLimits(epochs.current().peers(), time::nanoTime);
      var outbound = new OutboundSender(this, codec, id, pending, nonMembers, () -> 0);
      Lane lane = time.lane("unused", Assertions::fail);
      var snapshots =
          new InMemorySnapshotManager(
              storage,
              APPLICATION,
              NodeOptions.defaults(),
              1,
              lane,
              lane,
              time::nanoTime,
              Assertions::fail);
      var answers = new ResponseBuilder(log, _ -> assignment, epochs::standInRoot, snapshots);
      server = new RequestServer(answers, outbound, nonMembers, time, Assertions::fail);
      retrieval =
          new PayloadRetrieval(
              epochs,
              log,
              outbound,
              _ -> true,
              it -> PayloadCommitmentCheck.of(APPLICATION, it),
              time,
              this,
              it -> it.want(missing, false),
              Assertions::fail);
      View view = new View(10_000);
      var shared =
          new FrameVerifier.Shared(
              epochs,
              codec,
              APPLICATION,
              Ed25519.verifier(),
              new PayloadAndShareCache(APPLICATION, assignment, genesis.maxBlockBytes()),
              retrieval,
              pending,
              new RejectedFrameCounter(time::nanoTime),
              () -> new ReplicaConsensusPosition(view, view, view, log.lastDecided()),
              this,
              new EpochChangeMessageSink() {});
      reader = new FrameVerifier(shared, _ -> List.of());
    }

    BlockRecord record(Block block) {
      return log.block(block.commitment()).orElseThrow();
    }

    void write(BlockRecord record) {
      Block block = record.block();
      Bytes proof = ProofRecord.encode(Samples.PROOF);
      storage.append(
          new WriteBatch(
              Optional.empty(),
              List.of(
                  new WriteBatch.BlockRecord(
                      block.commitment(), block.view(), record.parts(), true)),
              List.of(new WriteBatch.DecidedRecord(block.height(), block.commitment(), proof))),
          Durability.SYNCED);
    }

    void lose(Block block) {
      write(new BlockRecord(block, Optional.empty(), Bytes.EMPTY));
    }

    @Override
    public void store(BlockRecord retrieved, Runnable then) {
      if (retrieved.hasPayload()) {
        write(retrieved);
      }
      then.run();
    }

    @Override
    public void apply(Block block, Payload payload) {
      applied.put(block.height().value(), payload);
      retrieval.delivered(block.height());
    }

    @Override
    public void onPruned(BlockHeight height) {
      pruned.add(height.value());
    }

    @Override
    public void onUnsupplied(BlockHeight height) {
      unsupplied.add(height.value());
    }

    @Override
    public void onRequest(PeerId from, Message request) {
      requests++;
      shareRequests += request instanceof ShareRequest ? 1 : 0;
      if (!isSilent) {
        server.onRequest(from, request);
      }
    }

    @Override
    public void onForward(PeerId from, ReceivedForward forward) {
      throw new AssertionError();
    }

    @Override
    public SendResult send(PeerId to, ByteBuffer bytes) {
      Site target = sites.stream().filter(it -> it.id.equals(to)).findAny().orElseThrow();
      var inbox = new MessageInbox(List.of(), InboxLimits.of(1, 1 << 20));
      inbox.offer(id, Bytes.wrap(bytes));
      InboxFrame frame = Objects.requireNonNull(inbox.poll());
      inFlight.add(
          new Delivery(time.nanoTime() + latency, frames++, () -> target.reader.read(frame)));
      network.wake();
      return SendResult.SENT;
    }

    @Override
    public CompletionStage<Void> start(Set<Topic> topics, InboundHandler handler) {
      throw new AssertionError();
    }

    @Override
    public SendResult broadcast(Topic topic, ByteBuffer frame) {
      throw new AssertionError();
    }

    @Override
    public int maxFrameLength() {
      return Integer.MAX_VALUE;
    }

    @Override
    public void close() {}
  }

  private long deliver() {
    while (!inFlight.isEmpty() && inFlight.element().nanos() <= time.nanoTime()) {
      inFlight.remove().action().run();
    }
    return inFlight.isEmpty() ? Turn.IDLE : inFlight.element().nanos() - time.nanoTime();
  }

  /** Returns a member that keeps shares. */
  private Site start(int version) throws IOException {
    genesis = genesis.withProtocolVersion(version);
    for (PublicKey key : KEYS) {
      sites.add(new Site(key));
    }
    return sites.get(9);
  }

  private Payload payload(long height) {
    return Payload.of(List.of(Transaction.ofUtf8("in block " + height + padding)));
  }

  /** Decides a block, which is void if its header is off by some bytes or transactions. */
  private Block decide(int extraBytes, int extraTransactions) {
    Site leader = sites.get(0);
    View view = leader.log.last().view().next();
    Payload payload = payload(view.value());
    var header =
        new BlockHeader(
            payload.merkleRoot(),
            payload.encoded().length() + extraBytes,
            1 + extraTransactions,
            leader.assignment.disperse(payload),
            0,
            Hash.ZERO,
            Bytes.EMPTY);
    Block block = Block.extending(leader.log.last().leaf(), view, Epoch.FIRST, header);
    for (Site site : sites) {
      VidShare own = leader.assignment.share(view, payload, site.assignment.self());
      boolean isWhole =
          site.assignment.storesPayloads() && extraBytes == 0 && extraTransactions == 0;
      site.write(
          new BlockRecord(
              block,
              Optional.empty(),
              isWhole ? payload.encoded() : Bytes.EMPTY,
              Optional.of(new StoredShare(own.common(), own.share()))
                  .filter(_ -> site.assignment.keepsShares())));
      site.log.onDurable(block);
    }
    return block;
  }

  private void retrieve(Site site, Block block) {
    site.retrieval.want(block.height());
    time.advance(20 * SECOND);
  }

  @Test
  void aVerdictThatTheLogCannotStoreReachesAnApplicationThatHasLostIt() throws IOException {
    Site site = start(1);
    Block block = decide(0, 1);
    site.missing.add(block.height());
    new StoredPayloadScanner(site.log, site.retrieval).complete(block.height());
    time.advance(20 * SECOND);
    assertEquals(Map.of(1L, Payload.EMPTY), site.applied);
  }

  @Test
  void readersHaveSuchAPayloadRetrievedAtMostOnceAMinute() throws IOException {
    Site site = start(1);
    BlockHeight height = decide(0, 1).height();
    List<Boolean> retrieved = new ArrayList<>();
    for (int read = 0; read < 4; read++) {
      sites.forEach(each -> each.requests = 0);
      new StoredPayloadScanner(site.log, site.retrieval).complete(height);
      time.advance(25 * SECOND);
      retrieved.add(sites.stream().anyMatch(each -> each.requests > 0));
    }
    assertEquals(List.of(true, false, false, true), retrieved);
  }

  @Test
  void oneMemberWithAVerdictIsEnoughForEveryOther() throws IOException {
    Site witness = start(3);
    for (Block block : List.of(decide(0, 1), decide(0, 0), decide(0, 1))) {
      long height = block.height().value();
      Payload expected = height == 2 ? payload(2) : Payload.EMPTY;
      sites.forEach(site -> site.isSilent = false);
      PayloadShare own = witness.assignment.ownShare(witness.record(block)).orElseThrow();
      retrieve(witness, block);
      assertEquals(Optional.of(own), witness.assignment.ownShare(witness.record(block)));

      sites.subList(0, 9).forEach(site -> site.isSilent = true);
      Site late = sites.get(4);
      late.lose(block);
      retrieve(late, block);
      assertEquals(expected, late.applied.get(height));
      assertEquals(expected, late.log.decidedBlock(block.height()).orElseThrow().payload());
    }
  }

  @Test
  void evidenceCountsInReceiptsAndMustBeHandedOver() throws IOException {
    Site site = start(3);
    decide(0, 1);
    StoredPayloadScanner scanner = new StoredPayloadScanner(site.log, site.retrieval);
    List<Long> reached = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      scanner.skipStored(1, 1, sites.get(0).id, true, found -> reached.add(found.until()));
      time.advance(20 * SECOND);
    }
    scanner.skipAbsent(1, 1, found -> reached.add(found.until()));
    time.advance(SECOND);
    assertEquals(List.of(1L, 2L, 1L), reached);
  }

  @Test
  void earlierVersionsStoreNoEvidence() throws IOException {
    Site site = start(2);
    Block block = decide(0, 1);
    BlockRecord before = site.record(block);
    retrieve(site, block);
    assertEquals(Map.of(1L, Payload.EMPTY), site.applied);
    assertEquals(before, site.record(block));
  }

  @Test
  void oneShareOfAnotherLengthIsAllTheEvidence() throws IOException {
    Site site = start(3);
    Block block = decide(-1, 0);
    retrieve(site, block);
    assertEquals(1, site.record(block).evidence().size());
  }

  @Test
  void onlyAnAskedPeerMaySendEvidenceAndOnlyAsMuchAsIsNeeded() throws IOException {
    Site site = start(3);
    Block block = decide(0, 1);
    site.retrieval.want(block.height());
    time.advance(MILLI);
    int admitted = 0;
    for (int i = 0; i < 100; i++) {
      admitted +=
          site.retrieval.admitsEvidence(sites.get(i % 10).id, block.header().vidCommitment())
              ? 1
              : 0;
    }
    assertEquals(site.assignment.sharesNeeded(), admitted);
  }

  /** The chain grows by 50 blocks a second. 490 ms is just within a request's timeout. */
  @ParameterizedTest
  @ValueSource(longs = {5, 490, 3_900, 1_000_000})
  @Tag("slow")
  void retrievalKeepsUpHoweverSlowTheDaCommitteeIs(long millis) throws IOException {
    Site site = start(3);
    sites.subList(0, 3).forEach(keeper -> keeper.latency = millis * MILLI);
    for (int i = 0; i < 250; i++) {
      site.retrieval.want(decide(0, 0).height());
      time.advance(20 * MILLI);
    }
    assertTrue(site.applied.size() >= 200, site.applied.size() + " payloads");
    assertEquals(millis > 5, sites.get(5).shareRequests > 0, "whether shares were needed");
  }

  /** The answer of a keeper takes 4 s at 1 Mbit/s. */
  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aPayloadInTransitIsNotRequestedAgain(int version) throws IOException {
    Site site = start(version);
    padding = "x".repeat(500_000);
    sites.subList(0, 9).forEach(each -> each.isSilent = true);
    site.retrieval.want(decide(0, 0).height());
    time.advance(10 * SECOND);
    assertEquals(2, sites.get(0).requests, "one for the payload and one for its share");
    assertEquals(1, sites.get(5).requests, "one for its share");
    assertEquals(List.of(), site.unsupplied);

    sites.get(5).isSilent = false;
    time.advance(60 * SECOND);
    assertTrue(sites.get(5).requests > 1, "the wait is bounded");
    assertEquals(Set.of(1L), Set.copyOf(site.unsupplied));
  }

  @Test
  void aPayloadThatTheLogsReaderAwaitsIsRetriedBeforeLostOnes() throws IOException {
    Site site = start(3);
    sites.forEach(each -> each.isSilent = true);
    for (int i = 1; i <= 100; i++) {
      Block block = decide(0, 0);
      if (i != 50) {
        sites.forEach(each -> each.lose(block));
      }
      site.retrieval.want(block.height());
    }
    time.advance(300 * SECOND);
    sites.forEach(each -> each.isSilent = false);
    time.advance(SECOND / 10);
    assertEquals(Map.of(), site.applied);

    new StoredPayloadScanner(site.log, site.retrieval).complete(new BlockHeight(50));
    time.advance(SECOND / 10);
    assertEquals(Map.of(50L, payload(50)), site.applied);
  }

  @Test
  void lostPayloadsDoNotHoldUpNewOnesAndAreDroppedWithTheirBlocks() throws IOException {
    Site site = start(3);
    for (int i = 0; i < 100; i++) {
      Block lost = decide(0, 0);
      sites.forEach(each -> each.lose(lost));
      site.retrieval.want(lost.height());
    }
    Block last = decide(0, 0);
    retrieve(site, last);
    assertEquals(Set.of(101L), site.applied.keySet());

    site.storage.prune(last.view(), last.height());
    assertFalse(site.log.keeps(new BlockHeight(100)));
    time.advance(5 * SECOND);
    assertEquals(100, site.pruned.size());
    long sent = frames;
    time.advance(60 * SECOND);
    assertEquals(sent, frames);
  }
}
