package io.hotshot4j.runtime;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Ed25519;
import java.util.SortedMap;
import java.util.TreeMap;

/** What the members 1 to 3 of four sign, whom nobody runs. */
final class Forgery {
  private Forgery() {}

  static Signature signature(TestNetwork network, int member, Statement statement) {
    CryptoSuite suite = Ed25519.suite(network.keys.get(member));
    return suite.signer().sign(statement).toCompletableFuture().join();
  }

  /** Of all three: more than may be Byzantine. */
  static QuorumCertificate certificate(TestNetwork network, View view, Hash leaf) {
    Statement statement = Statement.vote(network.genesis.domain(), Epoch.FIRST, view, leaf);
    SortedMap<Integer, Signature> signatures = new TreeMap<>();
    for (int member = 1; member <= 3; member++) {
      signatures.put(member, signature(network, member, statement));
    }
    Bytes proof =
        Ed25519.suite(network.keys.getFirst())
            .quorums()
            .assemble(network.genesis.committee(), statement, signatures);
    return new QuorumCertificate(leaf, view, Epoch.FIRST, SignerSet.of(1, 2, 3), proof);
  }
}
