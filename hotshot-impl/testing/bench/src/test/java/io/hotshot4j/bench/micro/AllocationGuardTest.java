package io.hotshot4j.bench.micro;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.bench.Allocation;
import io.hotshot4j.bench.Allocation.Operation;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Limits the bytes that the operations of the JMH benchmarks allocate. Most limits are about a
 * fifth above the allocation in the interpreter of JDK 25 ({@code -Xint}), which optimizes no
 * allocation away.
 */
class AllocationGuardTest {
  private record Limit(String name, long bytes, int operations, Operation operation) {
    @Override
    public String toString() {
      return name;
    }

    void check() throws Exception {
      long allocated = Allocation.perOperation(operation, operations, bytes);
      assertTrue(
          allocated <= bytes, () -> name + " allocates " + allocated + " bytes, at most " + bytes);
    }
  }

  @ParameterizedTest
  @MethodSource("limits")
  @Tag("slow")
  void anOperationAllocatesNoMoreThanItDid(Limit limit) throws Exception {
    limit.check();
  }

  static Stream<Limit> limits() {
    return Stream.of(encoding(), certificates(), wire(), payloads(), pool()).flatMap(each -> each);
  }

  private static Stream<Limit> encoding() {
    EncodingBenchmark encoding = new EncodingBenchmark();
    encoding.nodes = 4;
    encoding.prepare();
    return Stream.of(
        new Limit("encode a block", 700, 2_000, encoding::block),
        new Limit("encode a certificate", 820, 2_000, encoding::certificate),
        new Limit("read a certificate", 570, 2_000, encoding::readCertificate),
        new Limit("encode a statement", 270, 2_000, encoding::statement),
        new Limit("hash a leaf", 410, 2_000, encoding::hashLeaf),
        new Limit("hash a header", 420, 2_000, encoding::hashHeader));
  }

  private static Stream<Limit> certificates() {
    SignatureBenchmark signatures = new SignatureBenchmark();
    signatures.batch = 16;
    signatures.prepare();
    CertificateBenchmark certificates = new CertificateBenchmark();
    certificates.nodes = 31;
    certificates.prepare();
    return Stream.of(
        new Limit("sign", 3_400, 50, signatures::sign),
        new Limit("verify", 5_000, 50, signatures::verify),
        new Limit("verify 16", 65_600, 10, signatures::verifyAll),
        new Limit("assemble a certificate of 21", 1_700, 2_000, certificates::assemble),
        new Limit("verify a certificate of 21", 98_900, 5, certificates::verify),
        new Limit("recognise a certificate", 40, 2_000, certificates::recognise));
  }

  private static Stream<Limit> wire() {
    WireBenchmark wire = new WireBenchmark();
    wire.nodes = 4;
    wire.prepare();
    return Stream.of(
        new Limit("encode a proposal", 3_000, 2_000, wire::encodeProposal),
        new Limit("encode a vote", 660, 2_000, wire::encodeVote),
        new Limit("decode a proposal", 5_100, 2_000, wire::decodeProposal),
        new Limit("decode a vote", 1_300, 2_000, wire::decodeVote),
        new Limit("decode and verify a vote", 6_300, 50, wire::verifyVote));
  }

  /** A member's share of a second failed view: without memory it is a quorum for each timeout. */
  @Test
  void aSecondFailedViewCostsASignatureForEachTimeout() {
    long limit = 800_000;
    FailedViews views = new FailedViews(31);
    long least = Long.MAX_VALUE;
    for (int round = 0; round < 60 && least > limit; round++) {
      FailedViews.Member member = views.member();
      long before = Allocation.bytes();
      member.takeSecond();
      least = Math.min(least, Allocation.bytes() - before);
    }
    assertTrue(least <= limit, "30 timeouts allocate " + least + " bytes, at most " + limit);
  }

  private static Stream<Limit> payloads() {
    PayloadBenchmark payload = new PayloadBenchmark();
    payload.transactions = 100;
    payload.prepare();
    return Stream.of(
        new Limit("encode a payload of 100", 124_700, 100, payload::encode),
        new Limit("decode a payload of 100", 19_000, 100, payload::decode),
        new Limit("Merkle root over 100", 4_700, 100, payload::merkleRoot));
  }

  private static Stream<Limit> pool() {
    PoolBenchmark pool = new PoolBenchmark();
    pool.prepare();
    return Stream.of(new Limit("pool, 1,000 transactions", 1_500_500, 5, pool::addAndTake));
  }

  @Test
  void aLimitCanBeExceeded() {
    EncodingBenchmark encoding = new EncodingBenchmark();
    encoding.nodes = 4;
    encoding.prepare();
    Limit limit =
        new Limit("wasteful", 1_000, 1_000, () -> new Object[] {encoding.block(), new byte[1_000]});
    assertThrows(AssertionError.class, limit::check);
  }
}
