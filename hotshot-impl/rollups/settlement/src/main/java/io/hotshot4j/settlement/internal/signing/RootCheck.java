package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.support.internal.time.Scheduler;
import io.hotshot4j.transport.PeerId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the root in a peer's snapshot, by asking the current members to sign the state at its
 * block. It needs only a started transport, because a new node restores a snapshot before its
 * engine runs. Thread-safe, for one check at a time.
 */
public final class RootCheck {
  private static final Duration ROUND = Duration.ofMillis(250);
  private static final int ROUNDS = 20;
  private static final int MAX_ANSWER_BYTES = 128;

  private final Scheduler time;
  private final EthereumAddress own;
  private final Peers peers;
  private volatile @Nullable Question question;

  private record Question(
      long height, Set<PeerId> members, Map<PeerId, EthereumSignature> answers) {}

  RootCheck(Scheduler time, EthereumAddress own, Peers peers) {
    this.time = time;
    this.own = own;
    this.peers = peers;
  }

  /**
   * Returns a check that sends its requests and receives the members' signatures over a transport.
   */
  public static RootCheck on(SharedTransport transport, Scheduler time, EthereumAddress own) {
    RootCheck check = new RootCheck(time, own, transport);
    transport.copyTo(check::offer);
    return check;
  }

  void offer(PeerId from, ByteBuffer frame) {
    Question open = question;
    try {
      if (open != null
          && open.members().contains(from)
          && frame.remaining() <= MAX_ANSWER_BYTES
          && Message.decode(Bytes.wrap(frame)) instanceof Message.Signed answer
          && answer.height() == open.height()) {
        open.answers().put(from, answer.signature());
      }
    } catch (DecodeException _) {
      // It may be a message of a later release.
    }
  }

  /**
   * Asks the members to sign a state, and returns once more than a third of the stake has. If
   * nobody has signed another state, exactly a third or all other members also suffice, for the
   * case that most of the stake has lost its disks.
   *
   * @throws IOException if too few have signed it within 5 s
   */
  public void require(
      Hash genesis, FinalizedState state, List<PeerId> members, EthereumCommittee committee)
      throws IOException, InterruptedException {
    long total = committee.stakes().values().stream().mapToLong(Long::longValue).sum();
    long others = total - committee.stakeOf(own) - committee.stakeOf(EthereumAddress.ZERO);
    Hash hash = state.signingHash(genesis);
    Question open = new Question(state.height(), Set.copyOf(members), new ConcurrentHashMap<>());
    Set<EthereumAddress> signers = new HashSet<>();
    List<PeerId> silent = new ArrayList<>(members);
    int dissenters = 0;
    long stake = 0;
    question = open;
    try {
      for (int round = 0;
          round < ROUNDS && !silent.isEmpty() && stake <= total / 3 && stake < others;
          round++) {
        peers.broadcast(new Message.Sign(new Epoch(state.epoch()), state.height()));
        time.sleep(ROUND);
        for (PeerId member : List.copyOf(silent)) {
          EthereumSignature answer = open.answers().get(member);
          if (answer != null) {
            silent.remove(member);
            Optional<EthereumAddress> signer =
                answer.signer(hash).filter(it -> committee.stakeOf(it) > 0);
            dissenters += signer.isEmpty() ? 1 : 0;
            stake += signer.filter(signers::add).map(committee::stakeOf).orElse(0L);
          }
        }
      }
    } finally {
      question = null;
    }
    if (stake <= total / 3 && (dissenters > 0 || stake < Math.min(others, (total + 2) / 3))) {
      throw new IOException(
          "members with a stake of %d have signed its root, but %d is needed; %d have signed another root"
              .formatted(stake, total / 3 + 1, dissenters));
    }
  }
}
