package io.hotshot4j.runtime.internal.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.runtime.internal.wire.Samples;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which certificates need no verification, because the replica could do nothing with them. */
class ObsoleteCertificateFilterTest {
  private final ObsoleteCertificateFilter old = new ObsoleteCertificateFilter();

  private static QuorumCertificate qc(int view) {
    return qc(view, Samples.hash(view % 100));
  }

  private static QuorumCertificate qc(int view, Hash leaf) {
    return new QuorumCertificate(leaf, new View(view), Epoch.FIRST, SignerSet.of(1), Bytes.EMPTY);
  }

  private static TimeoutCertificate tc(int view, QuorumCertificate highest, int... signers) {
    TimeoutCertificate.Group all =
        new TimeoutCertificate.Group(highest.view(), SignerSet.of(signers), Bytes.EMPTY);
    return new TimeoutCertificate(new View(view), Epoch.FIRST, List.of(all), highest);
  }

  private static Certificates pair(QuorumCertificate qc, TimeoutCertificate tc) {
    return new Certificates(qc, Optional.of(tc));
  }

  private static Certificates alone(QuorumCertificate qc) {
    return new Certificates(qc, Optional.empty());
  }

  /** What is left for a replica in a view that has decided another one. */
  private Optional<Message> left(Message message, int view, int decided) {
    View last = new View(decided);
    return old.leaveOut(
        message,
        new ReplicaConsensusPosition(new View(view), last, last, new BlockHeight(decided)));
  }

  private void assertStays(Message message, int view, int decided, String why) {
    assertEquals(Optional.of(message), left(message, view, decided), why);
  }

  @Test
  void whatTheReplicaWasToldAndIsDecidedIsOld() {
    Certificates first = pair(qc(5), tc(7, qc(5)));
    assertStays(first, 20, 18, "it was not told yet");
    old.onTold(first);
    assertEquals(Optional.empty(), left(first, 20, 18));
    assertStays(alone(qc(5)), 20, 4, "not decided");
    assertStays(first, 7, 4, "it opens the next view");
    assertEquals(Optional.of(alone(qc(5))), left(first, 8, 4), "that one is open");
  }

  /** Two certificates of one view are a fork. */
  @Test
  void whatMayShowAForkIsNotOld() {
    old.onTold(pair(qc(5), tc(7, qc(5))));
    QuorumCertificate other = qc(5, Samples.hash(200));
    assertStays(alone(other), 900, 898, "another block of view 5");
    assertStays(pair(qc(5), tc(7, other)), 900, 898, "the same in a timeout certificate");
  }

  /** The own signature may be among those of others, and a lower certificate accuses more. */
  @Test
  void whatSaysMoreOfAFailedViewIsNotOld() {
    old.onTold(pair(qc(5), tc(7, qc(5), 1, 2, 3)));
    old.onTold(alone(qc(4)));
    assertStays(pair(qc(5), tc(7, qc(5), 1, 2, 4)), 8, 3, "4 has signed too");
    assertStays(pair(qc(5), tc(7, qc(4), 1, 2, 3)), 8, 3, "it demands less");
    old.onTold(pair(qc(5), tc(7, qc(5), 1, 2, 4)));
    Message made = pair(qc(5), tc(7, qc(5), 2, 3, 4));
    assertEquals(Optional.of(alone(qc(5))), left(made, 8, 3), "made of what was told");
  }

  @Test
  void whatTheReplicaWouldNotRememberIsOld() {
    for (int view = 101; view <= 100 + ObsoleteCertificateFilter.VIEWS; view++) {
      assertStays(alone(qc(7)), 200, 198, "there is room for it");
      old.onTold(alone(qc(view)));
    }
    assertEquals(Optional.empty(), left(alone(qc(100)), 360, 358));
    assertEquals(Optional.empty(), left(pair(qc(7), tc(9, qc(8))), 360, 358));
    assertStays(alone(qc(101, Samples.hash(200))), 360, 358, "another block of a known view");
  }

  /** Or anybody could have a node verify the whole past after each start. */
  @Test
  void whatIsFarBelowIsOldFromTheStart() {
    int decided = 1_000;
    int last = decided - ObsoleteCertificateFilter.VIEWS;
    assertEquals(Optional.empty(), left(alone(qc(last)), decided + 2, decided));
    assertStays(alone(qc(last + 1)), decided + 2, decided, "within reach");
  }

  /** Nothing is decided for long, and every view leaves a certificate. */
  @Test
  void afterManyFailedViewsTheFirstOnesAreOld() {
    for (int view = 11; view <= 10 + ObsoleteCertificateFilter.VIEWS; view++) {
      old.onTold(pair(qc(5), tc(view, qc(5))));
    }
    Certificates forgotten = pair(qc(5), tc(10, qc(5)));
    assertEquals(Optional.of(alone(qc(5))), left(forgotten, 300, 3));
    assertStays(forgotten, 10, 3, "it opens the next view");
  }

  /** A block may have come after the certificate, and would never be decided without it. */
  @Test
  void whatIsNotDecidedIsToldAgain() {
    Certificates higher = pair(qc(6), tc(7, qc(5)));
    old.onTold(higher);
    assertStays(higher, 20, 4, "5 is not decided");
    assertEquals(Optional.of(alone(qc(6))), left(higher, 20, 5));
  }

  /** Nobody signs for the timeout certificate in a timeout, so anybody can put another in. */
  @Test
  void aTimeoutGoesOnWithoutIt() {
    old.onTold(pair(qc(5), tc(7, qc(5))));
    Timeout with = timeout(Optional.of(tc(7, qc(5))));
    assertEquals(Optional.of(timeout(Optional.empty())), left(with, 20, 18));
    assertStays(with, 7, 4, "it opens the next view");
  }

  private static Timeout timeout(Optional<TimeoutCertificate> opened) {
    return new Timeout(
        new View(20), Epoch.FIRST, 1, qc(18), opened, Optional.empty(), new Signature(Bytes.EMPTY));
  }

  /** A vote needs what justifies the proposal, however often it was told. */
  @Test
  void aProposalKeepsWhatJustifiesIt() {
    Proposal first = proposal(qc(5), tc(19, qc(5)));
    old.onTold(first);
    assertStays(first, 20, 18, "of the view before, and of the parent");
    old.onTold(pair(qc(4), tc(7, qc(5))));
    assertEquals(
        Optional.of(proposal(qc(5), Optional.empty())),
        left(proposal(qc(5), tc(7, qc(5))), 20, 18),
        "no leader justifies its block with that");
    assertEquals(Optional.empty(), left(proposal(qc(4), tc(7, qc(5))), 20, 18), "nor with that");
    assertStays(proposal(qc(4), tc(19, qc(5))), 20, 18, "it may open the view");
    assertStays(proposal(qc(4), Optional.empty()), 20, 3, "not decided");
  }

  private static Proposal proposal(QuorumCertificate justify, TimeoutCertificate tc) {
    return proposal(justify, Optional.of(tc));
  }

  /** Of a block on that of view 5. */
  private static Proposal proposal(QuorumCertificate justify, Optional<TimeoutCertificate> tc) {
    BlockHeader header = new BlockHeader(Hash.ZERO, 0, 0, Hash.ZERO, 0, Hash.ZERO, Bytes.EMPTY);
    Leaf leaf =
        new Leaf(new View(20), Epoch.FIRST, new BlockHeight(9), qc(5).leaf(), header.commitment());
    return new Proposal(
        new View(20), new Block(leaf, header), justify, tc, new Signature(Bytes.EMPTY));
  }
}
