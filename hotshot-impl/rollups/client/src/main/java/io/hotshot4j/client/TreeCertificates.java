package io.hotshot4j.client;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.internal.types.TreeCertificate;
import io.hotshot4j.light.SettlementProof;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Verifies members' signatures on the Merkle root over a chain's blocks ({@link TreeCertificate}),
 * and caches the latest valid ones. Thread-safe.
 */
final class TreeCertificates {
  static final int REMEMBERED = 16;

  private record Verified(TreeCertificate certificate, Epoch epoch) {}

  private final SequencedMap<Verified, SettlementProof.Tree> trees = new LinkedHashMap<>();

  /**
   * Returns the Merkle tree that a certificate signs, or throws a {@link NodeFault} unless members
   * with more than a third of the stake in {@code latest} have signed it.
   */
  synchronized SettlementProof.Tree verify(TreeCertificate certificate, Membership latest) {
    SettlementProof.Tree tree =
        trees.computeIfAbsent(
            new Verified(certificate, latest.epoch()),
            _ -> {
              NodeFault.refuse(certificate.objectionOfClient(latest));
              return new SettlementProof.Tree(
                  certificate.height(), certificate.leaf(), certificate.blocks());
            });
    if (trees.size() > REMEMBERED) {
      trees.pollFirstEntry();
    }
    return tree;
  }
}
