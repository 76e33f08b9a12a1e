package io.hotshot4j.runtime;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.core.rules.Thresholds;
import io.hotshot4j.core.verify.CertificateVerifier;
import io.hotshot4j.core.verify.CommitProofVerifier;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import io.hotshot4j.runtime.internal.snapshot.SnapshotDownloadCoordinator;
import io.hotshot4j.runtime.internal.snapshot.SnapshotDownloads;
import io.hotshot4j.runtime.internal.snapshot.SourcePeers;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.function.LongFunction;

/** A node that fetches a snapshot over links with delays and bandwidths, in virtual time. */
final class SnapshotLinks {
  static final long SECOND = 1_000_000_000L;
  static final int KIB = 1 << 10;
  static final int MIB = 1 << 20;

  private static final TestNetwork NETWORK = TestNetwork.of(4);
  private static final History HISTORY = new History(NETWORK.genesis, NETWORK.keys, 3, 9, "true");
  private static final WireCodec CODEC =
      new WireCodec(WireLimits.of(NETWORK.genesis, Ed25519.quorumScheme()));
  static final int CHUNK = CODEC.limits().chunkBytes();

  private final VirtualScheduling time = new VirtualScheduling();
  private final long begin = time.nanoTime();
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
  private final Map<PeerId, Member> members = new LinkedHashMap<>();
  private final Map<Integer, Hashed> contents = new HashMap<>();
  private final long oneWayNanos;
  private final long bytesPerSecond;
  private final List<String> log = new ArrayList<>();
  private long order;
  private long linkFreeAt;

  /** The longest time that a reply has queued for the node's link. */
  long longestQueueNanos;

  private record Event(long at, long order, Runnable action) {}

  private record Hashed(Bytes content, Hash hash) {}

  /** An offer and the content that is served for it. */
  record Served(SnapshotResponse.Offer offer, Bytes content) {
    Served corrupted() {
      return new Served(offer, Bytes.wrap(new byte[content.length()]));
    }
  }

  /** A member that replies in order. */
  static final class Member {
    private final ArrayDeque<Long> queued = new ArrayDeque<>();
    private long freeAt;

    /** The snapshot that it serves, by the nanoseconds since the start. */
    LongFunction<Optional<Served>> serves = _ -> Optional.empty();

    /** Bytes per second, by the index of the chunk. */
    IntToLongFunction rate = _ -> 64 * MIB;

    /** Whether a request is lost, by its number. */
    IntPredicate loses = _ -> false;

    /** How many of the chunks it sends. */
    int chunks = Integer.MAX_VALUE;

    int maxQueued = 64;
    int requests;
    long sent;
  }

  /** With the round-trip time to all members and the bandwidth of the node's own link. */
  SnapshotLinks(long roundTripMillis, long bytesPerSecond) {
    this.oneWayNanos = roundTripMillis * 500_000;
    this.bytesPerSecond = bytesPerSecond;
  }

  /** A snapshot at a height from 1 to 9. Those of the same length have the same content. */
  Served snapshot(int height, int length) {
    Hashed hashed =
        contents.computeIfAbsent(
            length,
            _ -> {
              byte[] bytes = new byte[length];
              for (int i = 0; i < length; i += KIB) {
                bytes[i] = (byte) (1 + i / CHUNK);
              }
              return new Hashed(Bytes.wrap(bytes), Sha256.hash(Bytes.wrap(bytes)));
            });
    return new Served(
        new SnapshotResponse.Offer(
            HISTORY.block(height), HISTORY.proof(height), length, hashed.hash()),
        hashed.content());
  }

  /** Adds a member without a snapshot. */
  Member member() {
    Member member = new Member();
    var key = new PublicKey(Bytes.ofUtf8("member " + members.size()));
    members.put(key.toPeerId(), member);
    return member;
  }

  Member member(Served served) {
    Member member = member();
    member.serves = _ -> Optional.of(served);
    return member;
  }

  double seconds() {
    return (double) (time.nanoTime() - begin) / SECOND;
  }

  /** Runs the search, and returns the height of the snapshot that arrives first, or 0. */
  long fetch() {
    Map<PeerId, Long> stakes = new LinkedHashMap<>();
    members.keySet().forEach(member -> stakes.put(member, 1L));
    SnapshotDownloadCoordinator[] fetch = new SnapshotDownloadCoordinator[1];
    fetch[0] =
        new SnapshotDownloadCoordinator(
            new SourcePeers(stakes, Math.max(1, stakes.size() / 3) + 1),
            true,
            BlockHeight.GENESIS,
            CODEC,
            (to, request) -> at(time.nanoTime() + oneWayNanos, () -> serve(fetch[0], to, request)),
            new CommitProofVerifier(
                    new CertificateVerifier(
                        Membership.of(NETWORK.genesis),
                        Thresholds.of(NETWORK.genesis.committee()),
                        Ed25519.quorumScheme()))
                ::isValid,
            SnapshotDownloads.whole(
                CODEC.limits().chunkBytes(),
                NodeOptions.defaults().maxSnapshotBytes(),
                _ -> CompletableFuture.completedFuture(true)),
            time,
            log::add);
    fetch[0].start();
    CompletableFuture<Optional<SnapshotWithBlockRecord>> found = fetch[0].next();
    for (time.advance(0); !found.isDone(); time.advance(0)) {
      if (seconds() > 7_200) {
        throw new AssertionError("the search does not end: " + this);
      }
      long next = events.isEmpty() ? Long.MAX_VALUE : events.element().at();
      time.advance(Math.min(next - time.nanoTime(), oneWayNanos));
      if (time.nanoTime() == next) {
        events.remove().action().run();
      }
    }
    return found.join().map(record -> record.block().height().value()).orElse(0L);
  }

  private void at(long nanos, Runnable action) {
    events.add(new Event(nanos, order++, action));
  }

  private void serve(SnapshotDownloadCoordinator fetch, PeerId peer, SnapshotRequest request) {
    Member member = Objects.requireNonNull(members.get(peer));
    long now = time.nanoTime();
    member.queued.removeIf(done -> done <= now);
    if (member.loses.test(member.requests++)
        || request.chunk() >= member.chunks
        || member.queued.size() >= member.maxQueued) {
      return;
    }
    SnapshotResponse response =
        member
            .serves
            .apply(now - begin)
            .map(served -> reply(served, request))
            .orElse(SnapshotResponse.NONE);
    int length = response.bytes().length();
    member.sent += length;
    member.freeAt =
        Math.max(member.freeAt, now) + length * SECOND / member.rate.applyAsLong(response.chunk());
    member.queued.add(member.freeAt);
    at(
        member.freeAt + oneWayNanos,
        () -> {
          longestQueueNanos = Math.max(longestQueueNanos, linkFreeAt - time.nanoTime());
          linkFreeAt = Math.max(linkFreeAt, time.nanoTime()) + length * SECOND / bytesPerSecond;
          at(linkFreeAt, () -> fetch.onFrame(peer, Bytes.wrap(CODEC.encode(response).toFrame())));
        });
  }

  private static SnapshotResponse reply(Served served, SnapshotRequest request) {
    Optional<SnapshotResponse.Offer> offer = Optional.of(served.offer());
    if (!request.snapshot().equals(served.offer().hash())) {
      return new SnapshotResponse(offer, 0, Bytes.EMPTY);
    }
    int from = request.chunk() * CHUNK;
    int length = Math.min(CHUNK, served.content().length() - from);
    return new SnapshotResponse(offer, request.chunk(), served.content().slice(from, length));
  }

  @Override
  public String toString() {
    return "after " + seconds() + " s: " + log;
  }
}
