package io.hotshot4j.settlement.internal.signing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.harness.VirtualTime;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.transport.PeerId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Member 0 joins. Each other one signs the offered root (y), another (n), repeats member 1 (r), or
 * is silent.
 */
class RootCheckTest implements Peers {
  private final VirtualTime time = new VirtualTime(1);
  private final RootCheck check = new RootCheck(time, key(0).address(), this);
  private final Block block =
      new SampleChain(Settlement.genesisWithoutL1(SampleChain.KEYS.stream().map(Seat::of).toList()))
          .next()
          .block();
  private String answers = "";

  private static EthereumKey key(int number) {
    return EthereumKey.ofMember(Ed25519.insecureKeyPair(number)::deriveSecret);
  }

  private static PeerId peer(int number) {
    return Ed25519.insecureKeyPair(number).publicKey().toPeerId();
  }

  private FinalizedState state(boolean isOffered) {
    return FinalizedState.at(block, isOffered ? block.commitment() : Hash.ZERO, Hash.ZERO);
  }

  @Override
  public void send(PeerId to, Message message) {}

  @Override
  public void broadcast(Message message) {
    for (int i = 1; i <= answers.length(); i++) {
      char answer = answers.charAt(i - 1);
      if (answer != '-') {
        var signature =
            key(answer == 'r' ? 1 : i).sign(state(answer != 'n').signingHash(Hash.ZERO));
        check.offer(peer(i), new Message.Signed(Epoch.FIRST, 1, signature).encoded().toFrame());
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "1, yyn, true",
    "1, ynn, false",
    "1, y--, false",
    "1, yr-, false",
    "1, y-, true",
    "1, yn, false",
    "9, yy, true",
    "9, y-, false"
  })
  void aRootNeedsAnHonestSigner(long ownStake, String others, boolean expected)
      throws InterruptedException {
    answers = others;
    var stakes = new TreeMap<EthereumAddress, Long>();
    List<PeerId> members = new ArrayList<>();
    for (int i = 0; i <= others.length(); i++) {
      stakes.put(key(i).address(), i == 0 ? ownStake : 1);
      members.add(peer(i));
    }
    boolean accepted = true;
    try {
      check.require(Hash.ZERO, state(true), members, new EthereumCommittee(stakes));
    } catch (IOException _) {
      accepted = false;
    }
    assertEquals(expected, accepted);
  }
}
