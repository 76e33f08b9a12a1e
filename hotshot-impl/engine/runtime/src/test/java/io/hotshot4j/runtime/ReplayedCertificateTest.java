package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.storage.MemoryStorage;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One node of a network whose other members are silent; somebody without a key of theirs talks. */
class ReplayedCertificateTest {
  private static final int MEMBERS = 31;
  private static final int[] QUORUM = IntStream.rangeClosed(1, 21).toArray();

  /** Fewer than an inbox holds. */
  private static final int COPIES = 200;

  private final TestNetwork network = TestNetwork.of(MEMBERS);
  private final CryptoSuite suite = Ed25519.suite(network.keys.getFirst());
  private final AtomicLong verified = new AtomicLong();

  private final class Counting implements QuorumScheme {
    @Override
    public Bytes assemble(
        Committee committee, Statement statement, SortedMap<Integer, Signature> signatures) {
      return suite.quorums().assemble(committee, statement, signatures);
    }

    @Override
    public boolean verify(
        Committee committee, Statement statement, SignerSet signers, Bytes proof) {
      verified.addAndGet(signers.size());
      return suite.quorums().verify(committee, statement, signers, proof);
    }

    @Override
    public int maxProofLength(int signers) {
      return suite.quorums().maxProofLength(signers);
    }
  }

  /** The others gave up a view of which nothing is certified. */
  private Certificates timeoutsOf(View view) {
    Statement statement =
        Statement.timeout(network.genesis.domain(), Epoch.FIRST, view, View.GENESIS);
    SortedMap<Integer, Signature> signatures = new TreeMap<>();
    for (int signer : QUORUM) {
      signatures.put(signer, Forgery.signature(network, signer, statement));
    }
    Bytes proof = suite.quorums().assemble(network.genesis.committee(), statement, signatures);
    TimeoutCertificate.Group all =
        new TimeoutCertificate.Group(View.GENESIS, SignerSet.of(QUORUM), proof);
    TimeoutCertificate tc =
        new TimeoutCertificate(
            view, Epoch.FIRST, List.of(all), network.genesis.quorumCertificate());
    return new Certificates(network.genesis.quorumCertificate(), Optional.of(tc));
  }

  private HotShotNode start() {
    HotShotNode node =
        network
            .builder(0)
            .crypto(new CryptoSuite(suite.signer(), suite.verifier(), new Counting()))
            .storage(MemoryStorage.create())
            .application(new Ledger())
            .start();
    network.nodes.put(0, node);
    return node;
  }

  @Test
  @Tag("slow")
  void aKnownCertificateIsNotVerifiedAgain() {
    try (network;
        ScriptedPeer<Vote> nonMember =
            new ScriptedPeer<>(network, MEMBERS + 1, Vote.class, _ -> Optional.empty())) {
      HotShotNode node = start();
      for (int copy = 0; copy < COPIES; copy++) {
        nonMember.say(timeoutsOf(new View(1)));
      }
      nonMember.say(timeoutsOf(new View(2)));
      Await.until("it has heard all", () -> node.status().view().equals(new View(3)));
      assertEquals(2L * QUORUM.length, verified.get(), "signatures of two certificates");
    }
  }
}
