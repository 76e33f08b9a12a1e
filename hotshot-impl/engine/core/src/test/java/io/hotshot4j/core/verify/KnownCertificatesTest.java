package io.hotshot4j.core.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DaCertificate;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Fixture;
import io.hotshot4j.core.rules.Thresholds;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/**
 * Somebody wants a forged certificate to pass for a known one, or wants those that are known to be
 * verified again and again.
 */
class KnownCertificatesTest {
  private static final Hash LEAF = Fixture.hash("leaf");
  private static final View NINE = new View(9);
  private static final Bytes NOTHING = Bytes.ofUtf8("nobody has signed this");

  private final Fixture fixture = new Fixture(Availability.committee(4), 1, 1, 1, 1);
  private final AtomicInteger looks = new AtomicInteger();
  private final CertificateVerifier verifier =
      new CertificateVerifier(
          Membership.of(fixture.genesis),
          Thresholds.of(fixture.genesis.committee()),
          new Counting());

  /** Counts the proofs that are looked at. */
  private final class Counting implements QuorumScheme {
    @Override
    public Bytes assemble(
        Committee committee, Statement statement, SortedMap<Integer, Signature> signatures) {
      return fixture.crypto.assemble(committee, statement, signatures);
    }

    @Override
    public boolean verify(
        Committee committee, Statement statement, SignerSet signers, Bytes proof) {
      looks.incrementAndGet();
      return fixture.crypto.verify(committee, statement, signers, proof);
    }

    @Override
    public int maxProofLength(int signers) {
      return fixture.crypto.maxProofLength(signers);
    }
  }

  private final QuorumCertificate five = fixture.qc(LEAF, 5, 0, 1, 2);

  /** Member 3 knows a certificate that the others do not. */
  private final TimeoutCertificate nine =
      Fixture.tc(9, five, fixture.group(9, 3, 0, 1), fixture.group(9, 5, 3));

  private int looksAt(Runnable action) {
    int before = looks.get();
    action.run();
    return looks.get() - before;
  }

  private void assertAccepted(TimeoutCertificate expected, TimeoutCertificate tc) {
    assertEquals(expected, verifier.verified(tc).orElseThrow());
  }

  private void assertRefused(TimeoutCertificate tc, String why) {
    assertTrue(verifier.verified(tc).isEmpty(), why);
  }

  @Test
  void whatIsKnownIsNotLookedAtAgain() {
    assertEquals(3, looksAt(() -> assertAccepted(nine, nine)), "two groups and a certificate");
    DaCertificate available = fixture.daCertificate(9, LEAF, Fixture.hash("vid"), 0, 1, 2);
    assertEquals(1, looksAt(() -> verifier.verified(available)));
    assertEquals(
        0,
        looksAt(() -> {
          assertAccepted(nine, nine);
          assertEquals(five, verifier.verified(five).orElseThrow());
          assertEquals(available, verifier.verified(available).orElseThrow());
        }));
    TimeoutCertificate ofOthers = Fixture.tc(9, five, fixture.group(9, 5, 0, 2, 3));
    assertEquals(1, looksAt(() -> assertAccepted(ofOthers, ofOthers)), "its group");
    DaCertificate byOthers = fixture.daCertificate(9, LEAF, Fixture.hash("vid"), 1, 2, 3);
    assertEquals(1, looksAt(() -> verifier.verified(byOthers)));
  }

  /** What is kept for hundreds of views must not keep the frames that brought it. */
  @Test
  void aVerifiedCertificateHoldsNoFrame() {
    CanonicalWriter frame = new CanonicalWriter(10_000).raw(Bytes.wrap(new byte[9_000]));
    byte[] array = nine.write(frame).toBytes().toByteArray();
    Bytes bytes = Bytes.wrap(array);
    TimeoutCertificate read;
    try {
      read =
          TimeoutCertificate.read(new CanonicalReader(bytes.slice(9_000, bytes.length() - 9_000)));
    } catch (DecodeException e) {
      throw new AssertionError(e);
    }
    TimeoutCertificate verified = verifier.verified(read).orElseThrow();
    Arrays.fill(array, (byte) 0);
    assertNotEquals(nine, read);
    assertEquals(nine, verified);
  }

  @Test
  void nothingForgedPassesForWhatIsKnown() {
    assertAccepted(nine, nine);
    QuorumCertificate otherLeaf =
        new QuorumCertificate(
            Fixture.hash("forged"), new View(5), Epoch.FIRST, five.signers(), five.proof());
    List<TimeoutCertificate.Group> groups = nine.groups();
    TimeoutCertificate.Group low = groups.get(0);
    TimeoutCertificate.Group high = groups.get(1);
    assertRefused(Fixture.tc(9, otherLeaf, low, high), "its certificate is of another leaf");
    assertRefused(Fixture.tc(10, five, low, high), "nobody gave up view 10");
    QuorumCertificate three = fixture.qc(Fixture.hash("3"), 3, 0, 1, 2);
    TimeoutCertificate.Group all =
        new TimeoutCertificate.Group(new View(3), SignerSet.of(0, 1, 3), NOTHING);
    assertRefused(Fixture.tc(9, three, all), "it demands less than its signers signed");
    assertRefused(
        new TimeoutCertificate(new View(9), new Epoch(2), groups, five), "it is of another epoch");
    assertRefused(Fixture.tc(9, five, high), "fewer than a quorum, though what it says is known");
    TimeoutCertificate.Group strangers =
        new TimeoutCertificate.Group(new View(5), SignerSet.of(4, 5, 6), NOTHING);
    assertRefused(Fixture.tc(9, five, strangers), "by nobody's members");
  }

  /** A known timeout certificate vouches for nobody else's signature. */
  @Test
  void anotherProofIsLookedAt() {
    assertAccepted(nine, nine);
    TimeoutCertificate.Group bad =
        new TimeoutCertificate.Group(new View(5), SignerSet.of(1, 2, 3), NOTHING);
    assertRefused(Fixture.tc(9, five, bad), "nobody has signed it");
    List<TimeoutCertificate.Group> groups = nine.groups();
    TimeoutCertificate.Group low = groups.get(0);
    TimeoutCertificate.Group swapped =
        new TimeoutCertificate.Group(low.highQcView(), SignerSet.of(0, 2), low.proof());
    assertRefused(Fixture.tc(9, five, swapped, groups.get(1)), "2 has not signed");
    DaCertificate available = fixture.daCertificate(9, LEAF, Fixture.hash("vid"), 0, 1, 2);
    assertTrue(verifier.verified(available).isPresent());
    DaCertificate lying =
        new DaCertificate(
            LEAF, available.vid(), available.view(), Epoch.FIRST, available.signers(), NOTHING);
    assertTrue(verifier.verified(lying).isEmpty());
  }

  /** Parts that were verified before the rest turned out to be forged prove nothing later. */
  @Test
  void aRefusedCertificateLeavesNothingBehind() {
    TimeoutCertificate.Group signed = fixture.group(9, 3, 0, 1);
    TimeoutCertificate.Group forged =
        new TimeoutCertificate.Group(new View(5), SignerSet.of(2), NOTHING);
    for (int i = 0; i < 3; i++) {
      assertRefused(Fixture.tc(9, five, signed, forged), "the second group has not signed");
    }
    QuorumCertificate unsigned =
        new QuorumCertificate(LEAF, new View(6), Epoch.FIRST, SignerSet.of(0, 1, 2), NOTHING);
    for (int i = 0; i < 3; i++) {
      assertTrue(verifier.verified(unsigned).isEmpty());
    }
  }

  /** Weight and form cost nothing to check, so they come before any signature. */
  @Test
  void whatCannotBeValidIsNotLookedAt() {
    assertEquals(
        0,
        looksAt(() -> {
          assertTrue(verifier.verified(fixture.qc(LEAF, 5, 0, 1)).isEmpty());
          assertRefused(Fixture.tc(9, five, fixture.group(9, 5, 0, 1)), "below a quorum");
          assertRefused(Fixture.tc(5, five, fixture.group(5, 5, 0, 1, 2)), "certified");
        }));
  }

  @Test
  void oldCertificatesDriveOutNoneOfUse() {
    int newest = 2 * KnownCertificates.QUORUM_VIEWS;
    TimeoutCertificate last = tc(newest + 1, qc(newest));
    verifier.verified(last);
    for (int view = 1; view < newest; view++) {
      assertTrue(verifier.verified(tc(view + 1, qc(view))).isPresent());
    }
    assertEquals(
        0,
        looksAt(() -> {
          assertAccepted(last, last);
          for (int view = newest - KnownCertificates.QUORUM_VIEWS + 1; view < newest; view++) {
            assertTrue(verifier.verified(qc(view)).isPresent());
          }
        }));
    assertTrue(looksAt(() -> verifier.verified(qc(1))) > 0, "this one is forgotten");
  }

  /** Whoever has the timeouts of all members can make any number of certificates of them. */
  @Test
  void aViewHasOnlySoMany() {
    LatestViewsCache<Integer> latest = new LatestViewsCache<>(2);
    for (int i = 0; i < 10; i++) {
      int one = i;
      latest.add(NINE, one, other -> other == one);
      latest.add(NINE, one, other -> other == one);
    }
    for (int i = 0; i < 10; i++) {
      int one = i;
      assertEquals(i < LatestViewsCache.EACH, latest.find(NINE, other -> other == one).isPresent());
    }
  }

  private QuorumCertificate qc(int view) {
    return fixture.qc(Fixture.hash("leaf " + view), view, 0, 1, 2);
  }

  private TimeoutCertificate tc(int view, QuorumCertificate highest) {
    return Fixture.tc(view, highest, fixture.group(view, highest.view().value(), 1, 2, 3));
  }
}
