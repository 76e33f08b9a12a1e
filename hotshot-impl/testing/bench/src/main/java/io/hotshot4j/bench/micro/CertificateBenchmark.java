package io.hotshot4j.bench.micro;

import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.core.rules.Thresholds;
import io.hotshot4j.core.verify.CertificateVerifier;
import io.hotshot4j.crypto.Ed25519;
import java.util.Optional;
import java.util.SortedMap;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/** Quorum certificates. */
@SuppressWarnings("NullAway.Init") // set by JMH
public class CertificateBenchmark extends Microbenchmark {
  /** Members, of whom a quorum signs. */
  @Param({"4", "31", "100"})
  public int nodes;

  private final QuorumScheme quorums = Ed25519.quorumScheme();
  private Members members;
  private Statement statement;
  private SortedMap<Integer, Signature> signatures;
  private QuorumCertificate certificate;
  private Unseen<QuorumCertificate> unseen;
  private CertificateVerifier verifier;

  /** Makes the signatures. */
  @Setup
  public void prepare() {
    members = new Members(nodes);
    Block block = members.block(members.genesis.block().leaf(), 1, 1_000);
    statement = members.voteStatement(block);
    signatures = members.signatures(block);
    certificate = members.certificate(block);
    verifier = freshVerifier();
    verifier.trust(certificate);
    unseen =
        new Unseen<>(view ->
            members.certificate(members.block(members.genesis.block().leaf(), view, 1_000)));
  }

  private CertificateVerifier freshVerifier() {
    return new CertificateVerifier(
        Membership.of(members.genesis), Thresholds.of(members.genesis.committee()), quorums);
  }

  /** Folds a quorum's signatures into a proof. */
  @Benchmark
  public Bytes assemble() {
    return quorums.assemble(members.genesis.committee(), statement, signatures);
  }

  /** Verifies a certificate that nobody here has seen. */
  @Benchmark
  public Optional<QuorumCertificate> verify() {
    return freshVerifier().verified(unseen.next());
  }

  /** Recognises a certificate that was verified before. */
  @Benchmark
  public Optional<QuorumCertificate> recognise() {
    return verifier.verified(certificate);
  }
}
