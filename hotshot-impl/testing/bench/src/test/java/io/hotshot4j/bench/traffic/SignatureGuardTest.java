package io.hotshot4j.bench.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.crypto.CryptoSuite;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How many signatures a member makes and verifies: most of the price of a small view. */
@Tag("slow")
class SignatureGuardTest {
  private static final int FIRST = 4;

  /**
   * Over as many views as there are members, so that each leads once. Whoever collects the votes
   * leaves out its own: everybody in a small committee, the next leader in a large one.
   */
  @ParameterizedTest
  @CsvSource({"4, 4", "10, 10", "31, 1"})
  void aMemberVerifiesTheProposalAndOneQuorum(int nodes, int collected) {
    List<CountingCrypto> members = new ArrayList<>();
    VirtualNetwork network =
        new VirtualNetwork(
            nodes,
            1,
            100,
            new VirtualNetwork.Probe() {
              @Override
              public CryptoSuite crypto(int node, CryptoSuite crypto) {
                CountingCrypto counting = new CountingCrypto(crypto);
                members.add(counting);
                return new CryptoSuite(counting, counting, counting);
              }
            });
    network.runToHeight(FIRST);
    members.forEach(CountingCrypto::reset);

    network.runToHeight(FIRST + nodes);

    int quorum = 2 * nodes / 3 + 1;
    int proposalsOfOthers = nodes - 1;
    for (CountingCrypto member : members) {
      assertEquals(nodes + 1, member.signed, "its votes and its proposal");
      assertEquals(proposalsOfOthers + nodes * quorum - collected, member.verified, "verified");
    }
  }
}
