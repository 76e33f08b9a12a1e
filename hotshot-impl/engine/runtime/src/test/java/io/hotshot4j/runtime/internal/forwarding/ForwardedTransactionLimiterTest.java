package io.hotshot4j.runtime.internal.forwarding;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.runtime.internal.net.NonMemberSendLimits;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import io.hotshot4j.transport.PeerId;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Time and views pass when the test says so. */
class ForwardedTransactionLimiterTest {
  /** The most work for a node that fits into the fewest bytes. */
  private static final Bytes SHORTEST = of(TransactionPool.MAX_FORWARDED, 0);

  private final List<PeerId> members = peers(0, 4);
  private final List<PeerId> nonMembers = peers(10, 110);
  private View view = new View(1);
  private long now;
  private final ForwardedTransactionLimiter admission =
      new ForwardedTransactionLimiter(
          new NonMemberSendLimits(members, () -> now), () -> view, () -> now);

  private static List<PeerId> peers(int from, int until) {
    return IntStream.range(from, until)
        .mapToObj(i -> Ed25519.insecureKeyPair(i).publicKey().toPeerId())
        .toList();
  }

  private static Bytes of(int count, int length) {
    Transaction transaction = Transaction.ofUtf8("x".repeat(length));
    return Payload.of(Collections.nCopies(count, transaction)).encoded();
  }

  private int admitted(List<PeerId> peers, int times, Bytes transactions) throws DecodeException {
    int admitted = 0;
    for (int i = 0; i < times; i++) {
      admitted += admission.admit(peers.get(i % peers.size()), transactions) ? 1 : 0;
    }
    return admitted;
  }

  @Test
  void aFloodOfNonMembersCostsAViewLittleHoweverManyTheyAre() throws DecodeException {
    int admitted = 0;
    for (int i = 1; i <= 100; i++) {
      view = new View(i);
      admitted += admitted(nonMembers, 1_000, SHORTEST);
    }
    assertTrue(admitted >= 40 && admitted <= 51, admitted + " of 100,000 in a hundred views");
  }

  @Test
  @Tag("slow")
  void aFaultyMemberTakesNothingFromTheOthers() throws DecodeException {
    for (int i = 1; i <= 100; i++) {
      view = new View(i);
      admitted(members.subList(3, 4), 1_000, SHORTEST);
      assertTrue(admission.admit(members.get(1), of(5_000, 8)), "in view " + i);
      assertTrue(admission.admit(members.get(2), of(1, 1_000_000)), "in view " + i);
      assertTrue(admission.admit(nonMembers.getFirst(), of(250, 250)), "in view " + i);
    }
  }

  /** An idle view can last half a minute, and its leader is given all that comes in it. */
  @Test
  void aLongViewHasTimeForMore() throws DecodeException {
    int admitted = 0;
    for (int i = 0; i < 60; i++) {
      admitted += admitted(nonMembers, 100, SHORTEST);
      now += 500_000_000L;
    }
    assertTrue(admitted >= 25 && admitted <= 31, admitted + " in half a minute");
  }

  /** The flood comes just before each of the observer's forwards, which are so many views apart. */
  @ParameterizedTest
  @CsvSource({"1, 1, 1000000, 2", "1, 1, 1000000, 8", "1, 5000, 8, 8", "8, 250, 250, 1"})
  void aFloodOfOtherNonMembersLeavesRoomForAnObserver(
      int flooders, int count, int length, int every) throws DecodeException {
    Bytes honest = of(count, length);
    for (int i = 1; i <= 50; i++) {
      view = new View((long) i * every);
      admitted(nonMembers.subList(1, 1 + flooders), 100, SHORTEST);
      assertTrue(admission.admit(nonMembers.getFirst(), honest), "in view " + view);
    }
  }

  @Test
  void changingKeysLeavesRoomForAnObserverAndBuysNoMoreWork() throws DecodeException {
    Bytes honest = of(10, 250);
    Bytes small = of(200, 0);
    int key = 0;
    long work = 0;
    for (int i = 1; i <= 50; i++) {
      view = new View(i);
      now += 100_000_000L;
      for (int frame = 0; frame < 200; frame++) {
        Bytes flood = frame % 2 == 0 ? small : SHORTEST;
        PeerId fresh = PeerId.of(ByteBuffer.allocate(4).putInt(key++).array());
        work += admission.admit(fresh, flood) ? flood.length() * 65L : 0;
      }
      assertTrue(admission.admit(nonMembers.getFirst(), honest) || i <= 10, "in view " + i);
    }
    assertTrue(work <= 55 * ForwardedTransactionLimiter.WORK_OF_A_VIEW, work + " in 50 views");
  }

  @Test
  void transactionsThatAreOnlyClaimedCostNothing() throws DecodeException {
    Bytes hollow = SHORTEST.slice(0, SHORTEST.length() - 1);
    assertThrows(DecodeException.class, () -> admission.admit(nonMembers.getFirst(), hollow));
    assertTrue(admission.admit(nonMembers.getFirst(), SHORTEST));
  }

  @Test
  void whatIsNoPayloadIsRefused() {
    Bytes tooMany = Bytes.ofHex("7fffffff");
    assertThrows(DecodeException.class, () -> admission.admit(members.get(0), tooMany));
  }
}
