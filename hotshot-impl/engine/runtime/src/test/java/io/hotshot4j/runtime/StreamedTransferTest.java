package io.hotshot4j.runtime;

import static io.hotshot4j.runtime.StreamingNode.CODEC;
import static io.hotshot4j.runtime.StreamingNode.PIECE;
import static io.hotshot4j.runtime.StreamingNode.SECOND;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import io.hotshot4j.runtime.internal.snapshot.Restorer;
import io.hotshot4j.runtime.internal.snapshot.SnapshotDownloadCoordinator;
import io.hotshot4j.runtime.internal.snapshot.SourcePeers;
import io.hotshot4j.transport.PeerId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Downloads of streamed snapshots from faulty members, in virtual time. */
class StreamedTransferTest {
  private static final List<Integer> CHUNKS =
      Stream.concat(Stream.of(2 << 20, 1), Collections.nCopies(20, 100_000).stream()).toList();
  private static final int PIECES = 64;

  /** A piece after the large chunk. */
  private static final int MIDDLE = 40;

  private static final long TICK = SECOND / 50;

  enum Fault {
    DIES,
    DRIPS,
    WITHHOLDS_ONE_PIECE,
    ALTERS,
    SHORTENS,
    WITHDRAWS,
    ALTERS_THE_PAYLOAD,
    CLAIMS_A_HUGE_CHUNK
  }

  private final VirtualScheduling time = new VirtualScheduling();
  private final Map<PeerId, Member> members = new LinkedHashMap<>();
  private StreamingNode node = new StreamingNode(time, new StreamedTally(CHUNKS));
  private Fault fault = Fault.DIES;

  /** So many of the members that are asked for content first are faulty. */
  private int faulty;

  private long pieceNanos = TICK;
  private int sent;
  private Bytes attachment = Bytes.EMPTY;
  private int highestRequest;

  StreamedTransferTest() throws IOException {}

  private final class Member {
    final StreamingNode server;
    final Queue<SnapshotRequest> requests = new ArrayDeque<>();
    IntUnaryOperator claim = length -> length;
    boolean isFaulty;
    long freeNanos;
    int burst;

    Member(int height) throws IOException {
      StreamedTally tally = new StreamedTally(CHUNKS);
      tally.attachment = attachment;
      server = new StreamingNode(time, tally).snapshotUpTo(height);
      members.put(PeerId.of(new byte[] {(byte) members.size()}), this);
    }

    Optional<SnapshotResponse> reply() {
      if (requests.isEmpty() || time.nanoTime() < freeNanos) {
        return Optional.empty();
      }
      SnapshotResponse honest = server.answer(requests.remove());
      int index = honest.chunk();
      byte[] bytes = honest.bytes().toByteArray();
      if (index != Integer.MAX_VALUE) {
        highestRequest = Math.max(highestRequest, index);
      }
      if (bytes.length > 0) {
        isFaulty = isFaulty || faulty-- > 0;
        freeNanos = time.nanoTime() + (burst-- > 0 ? 0 : pieceNanos);
        sent++;
      }
      if (isFaulty && bytes.length > 0 && (index >= MIDDLE || fault == Fault.CLAIMS_A_HUGE_CHUNK)) {
        switch (fault) {
          case DIES -> freeNanos = Long.MAX_VALUE;
          case DRIPS -> freeNanos += 3 * SECOND / 2;
          case WITHHOLDS_ONE_PIECE -> bytes = index == MIDDLE ? new byte[0] : bytes;
          case ALTERS -> bytes[100]++;
          case SHORTENS -> bytes = Arrays.copyOf(bytes, 100);
          case ALTERS_THE_PAYLOAD -> bytes[0] += (byte) (index == PIECES - 1 ? 1 : 0);
          case CLAIMS_A_HUGE_CHUNK -> bytes[0] = Byte.MAX_VALUE;
          case WITHDRAWS -> {
            return Optional.of(SnapshotResponse.NONE);
          }
        }
      } else if (isFaulty && index >= PIECES && index != Integer.MAX_VALUE) {
        bytes = new byte[PIECE];
      }
      var offer =
          honest
              .offer()
              .map(it ->
                  new SnapshotResponse.Offer(
                      it.block(), it.proof(), claim.applyAsInt(it.length()), it.hash()));
      return Optional.of(new SnapshotResponse(offer, index, Bytes.wrap(bytes)));
    }
  }

  private void members(int... heights) throws IOException {
    for (int height : heights) {
      new Member(height);
    }
  }

  /** Searches until the search ends or the condition holds, and returns the height found, or 0. */
  private long fetch(int maxSeconds, BooleanSupplier stop) throws IOException {
    Map<PeerId, Long> stakes = new LinkedHashMap<>();
    members.keySet().forEach(peer -> stakes.put(peer, 1L));
    SnapshotDownloadCoordinator fetch =
        new SnapshotDownloadCoordinator(
            new SourcePeers(stakes, 2),
            false,
            BlockHeight.GENESIS,
            CODEC,
            (to, request) -> Objects.requireNonNull(members.get(to)).requests.add(request),
            _ -> true,
            node.downloads(),
            time,
            node.log::add);
    fetch.start();
    CompletableFuture<Optional<SnapshotWithBlockRecord>> found = fetch.next();
    for (long nanos = 0; !found.isDone() && !stop.getAsBoolean(); nanos += TICK) {
      assertTrue(nanos < maxSeconds * SECOND, node.log::toString);
      members.forEach((peer, member) ->
          member
              .reply()
              .ifPresent(reply -> fetch.onFrame(peer, Bytes.wrap(CODEC.encode(reply).toFrame()))));
      time.advance(TICK);
    }
    Optional<SnapshotWithBlockRecord> record = found.getNow(Optional.empty());
    fetch.close();
    members.values().forEach(member -> member.requests.clear());
    assertTrue(node.files().size() <= 3);
    record.ifPresent(this::assertRestores);
    return record.map(it -> it.block().height().value()).orElse(0L);
  }

  private long fetch(int maxSeconds) throws IOException {
    return fetch(maxSeconds, () -> false);
  }

  private void assertRestores(SnapshotWithBlockRecord record) {
    Bytes payload = StreamingNode.HISTORY.payload((int) record.block().height().value());
    Lane lane = time.lane("app", Assertions::fail);
    var restored =
        new Restorer(node.snapshots, (_, bytes) -> bytes.equals(payload), lane, node.log::add)
            .restore(record)
            .thenApply(Restorer.Outcome::isRestored);
    time.advance(0);
    assertTrue(restored.getNow(false), node.log::toString);
    assertEquals(record.block().header().stateCommitment(), node.tally.state.commitment());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3 * PIECE})
  void transfersAnAttachment(int length) throws IOException {
    attachment = Bytes.ofUtf8("abcdefg".repeat(length).substring(0, length));
    members(1);
    assertEquals(1, fetch(2));
    assertEquals(attachment, node.tally.attachment);
  }

  @Test
  void transfersEachPieceOnce() throws IOException {
    members(1, 1, 1);
    assertEquals(1, fetch(2));
    assertEquals(PIECES, sent);
  }

  @ParameterizedTest
  @EnumSource
  void continuesAtAnotherMemberAfterTwoFaultyOnes(Fault kind) throws IOException {
    members(1, 1, 1);
    fault = kind;
    faulty = 2;

    assertEquals(1, fetch(12));
    int max = PIECES + (kind == Fault.WITHHOLDS_ONE_PIECE ? 60 : 15);
    assertTrue(sent > PIECES - 1 && sent < max, sent + " pieces: " + node.log);
  }

  @Test
  void idleMembersKeepTheStateThatIsBeingDownloaded() throws IOException {
    members(1, 1, 1);
    faulty = 1;
    BooleanSupplier movesOn =
        () -> {
          members.values().forEach(member -> member.server.snapshotUpTo(sent > 5 ? 3 : 1));
          return false;
        };
    assertEquals(1, fetch(5, movesOn));
  }

  @ParameterizedTest
  @Tag("slow")
  @EnumSource
  void usesAnotherOfferIfOnlyAFaultyMemberHasTheState(Fault kind) throws IOException {
    members(2, 1, 1);
    fault = kind;
    faulty = 1;
    assertEquals(1, fetch(6));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, Integer.MAX_VALUE})
  void aFalseLengthNeitherStopsTheSearchNorFillsMemory(int length) throws IOException {
    new Member(2).claim = _ -> length;
    members(1, 1);
    fault = Fault.WITHHOLDS_ONE_PIECE;
    faulty = 1;

    assertEquals(1, fetch(6));
    assertTrue(highestRequest < MIDDLE + 48, "requested piece " + highestRequest);
  }

  @Test
  @Tag("slow")
  void finishesOnSlowLinks() throws IOException {
    members(1, 1, 1);
    pieceNanos = 4 * SECOND;
    assertEquals(1, fetch(5 * PIECES));
  }

  @Test
  void givesUpIfAllAreSilentAndKeepsWhatItHas() throws IOException {
    members(1, 1, 1);
    faulty = 3;
    assertEquals(0, fetch(200));
    assertEquals(List.of(1L), node.files());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void resumesAfterARestartAlthoughMembersHaveMovedOn(boolean torn) throws IOException {
    members(1, 1, 1);
    assertEquals(0, fetch(2, () -> sent == MIDDLE));
    node.snapshots.close();
    String name = node.store().names().getFirst();
    if (torn) {
      node.store().write(name, node.store().length(name) - 5_000, Bytes.wrap(new byte[9_000]));
    }
    members.values().forEach(member -> member.server.snapshotUpTo(2));
    node = new StreamingNode(time, node.tally, node.storage);
    time.advance(60 * SECOND);

    assertEquals(1, fetch(2));
    assertTrue(sent <= PIECES + 4, sent + " pieces");
  }

  /** Leaves most of the state at height 1 on the node, and returns the member that has it. */
  private Member downloadMostOfAnObsoleteState() throws IOException {
    Member obsolete = new Member(1);
    assertEquals(0, fetch(2, () -> sent == PIECES - 5));
    sent = 0;
    return obsolete;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anObsoleteDownloadDoesNotEvictANewerOne(boolean restarts) throws IOException {
    downloadMostOfAnObsoleteState().isFaulty = true;
    members(2, 2);
    fault = Fault.WITHDRAWS;
    faulty = restarts ? 0 : 2;
    assertEquals(0, fetch(20, () -> restarts && sent >= MIDDLE));

    members.values().stream().skip(1).forEach(member -> member.isFaulty = false);
    sent = 0;
    assertEquals(2, fetch(20));
    assertTrue(sent < MIDDLE, sent + " pieces: " + node.log);
  }

  @Test
  void filesThatNobodyOffersDoNotEvictTheOneThatMembersDo() throws IOException {
    members(1, 1);
    assertEquals(0, fetch(2, () -> sent == MIDDLE));
    List<Member> honest = List.copyOf(members.values());
    honest.forEach(member -> member.isFaulty = true);
    fault = Fault.WITHDRAWS;
    for (int height = 2; height <= 5; height++) {
      members.values().retainAll(honest);
      members(height);
      long newest = height;
      assertEquals(0, fetch(20, () -> has(newest)));
    }
    assertEquals(List.of(1L, 4L, 5L), node.files());
  }

  private boolean has(long height) {
    return assertDoesNotThrow(node::files).contains(height);
  }

  @Test
  void deletesAnUnusedDownloadForSpace() throws IOException {
    downloadMostOfAnObsoleteState();
    members.clear();
    members(2, 2);
    node.diskBytes = 22 << 20;

    assertEquals(2, fetch(10));
    assertEquals(List.of(2L), node.files());
  }

  @Test
  void downloadsNothingThatDoesNotFit() throws IOException {
    members(1, 1);
    node.diskBytes = 19 << 20;
    assertEquals(0, fetch(1));
    assertEquals(0, sent);
    assertTrue(
        node.log.getFirst().contains("only " + node.diskBytes + " are free"), node.log::toString);

    BooleanSupplier othersUseTheDisk =
        () -> {
          node.diskBytes = (sent == 0 ? 30 : 19) << 20;
          return false;
        };
    assertThrows(UncheckedIOException.class, () -> fetch(5, othersUseTheDisk));
    assertTrue(node.minFree >= 16 << 20, node.minFree + " bytes were free");
  }

  @Test
  void asksAMemberAgainThatHadWithdrawn() throws IOException {
    Member returning = new Member(2);
    members(1);
    fault = Fault.WITHDRAWS;
    faulty = 1;
    BooleanSupplier onlyTheOtherIsSlow =
        () -> {
          if (node.log.toString().contains("withdrew")) {
            returning.isFaulty = false;
            returning.freeNanos = 0;
            pieceNanos = 5 * SECOND;
          }
          return false;
        };
    assertEquals(2, fetch(70, onlyTheOtherIsSlow));
  }

  @Test
  void aMemberThatIsOnlyAheadDoesNotTakeOver() throws IOException {
    members(1, 1, 1);
    BooleanSupplier idleMembersCanBurst =
        () -> {
          pieceNanos = sent < MIDDLE - 6 ? SECOND / 13 : SECOND / 7;
          members.values().stream()
              .filter(each -> each.freeNanos == 0)
              .forEach(each -> each.burst = sent > 0 ? 4 : 0);
          return false;
        };
    assertEquals(1, fetch(10, idleMembersCanBurst));
    assertFalse(node.log.toString().contains("faster"), node.log::toString);
  }
}
