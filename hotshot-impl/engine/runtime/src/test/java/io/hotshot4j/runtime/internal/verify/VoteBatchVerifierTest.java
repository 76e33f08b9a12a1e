package io.hotshot4j.runtime.internal.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.crypto.Claim;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Votes that wait together are verified together, each once, and none beyond a quorum. */
class VoteBatchVerifierTest implements Verifier {
  private final List<KeyPair> keys =
      IntStream.range(0, 10).mapToObj(Ed25519::insecureKeyPair).toList();
  private final Genesis genesis =
      Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(keys))).withProtocolVersion(2);
  private final WireCodec codec = new WireCodec(WireLimits.of(genesis, Ed25519.quorumScheme()));
  private final Verifier real = Ed25519.verifier();
  private final List<Integer> batches = new ArrayList<>();
  private final Deque<Bytes> waiting = new ArrayDeque<>();
  private final VoteBatchVerifier bursts =
      new VoteBatchVerifier(
          Membership.of(genesis),
          codec,
          this,
          max -> waiting.stream().limit(Math.max(0, max)).toList());

  private Bytes vote(long view, int signer, int signedBy) {
    Statement said = Statement.vote(genesis.domain(), Epoch.FIRST, new View(view), Hash.ZERO);
    Signature signature =
        Ed25519.signer(keys.get(signedBy)).sign(said).toCompletableFuture().join();
    return codec.encode(new Vote(new View(view), Epoch.FIRST, Hash.ZERO, signer, signature));
  }

  private boolean readNext() throws DecodeException {
    Vote vote = (Vote) codec.decode(waiting.remove());
    bursts.before(vote);
    return bursts.verify(
        keys.get(vote.signer()).publicKey(), vote.statement(genesis.domain()), vote.signature());
  }

  @Test
  void aForgedVoteInABurstIsTheOnlyOneRefused() throws DecodeException {
    for (int member = 1; member < 10; member++) {
      waiting.add(vote(1, member, member == 3 ? 4 : member));
    }
    for (int member = 1; member <= 7; member++) {
      assertEquals(member != 3, readNext(), "member " + member);
    }
    assertEquals(List.of(6, 1), batches);
  }

  @Test
  void aBurstEndsAtWhatIsNoVoteOfAMemberInItsView() throws DecodeException {
    long view = 0;
    for (Bytes odd :
        List.of(vote(1, 10, 3), vote(99, 3, 3), vote(3, 3, 3).slice(0, 20), Bytes.EMPTY)) {
      view++;
      waiting.clear();
      waiting.addAll(List.of(vote(view, 1, 1), vote(view, 2, 2), odd, vote(view, 4, 4)));
      assertTrue(readNext());
      assertTrue(readNext());
    }
    assertEquals(List.of(2, 2, 2, 2), batches);
  }

  @Override
  public boolean verify(PublicKey key, Statement statement, Signature signature) {
    return verifyAll(List.of(new Claim(key, statement, signature))).get(0);
  }

  @Override
  public BitSet verifyAll(List<Claim> claims) {
    batches.add(claims.size());
    return real.verifyAll(claims);
  }

  @Override
  public boolean isValidKey(PublicKey key) {
    return true;
  }

  @Test
  void aForgedVoteThatIsRepeatedCostsNoMore() throws DecodeException {
    waiting.addAll(Collections.nCopies(6, vote(1, 1, 2)));
    while (!waiting.isEmpty()) {
      assertFalse(readNext());
    }
    assertEquals(List.of(1), batches);
  }

  @Test
  void commitVotesFormABurstOfTheirOwn() throws DecodeException {
    View view = new View(1);
    for (int member = 1; member <= 6; member++) {
      waiting.add(vote(1, member, member));
    }
    while (!waiting.isEmpty()) {
      assertTrue(readNext());
    }
    Statement commit = Statement.commit(genesis.domain(), Epoch.FIRST, view, Hash.ZERO);
    Statement plain = Statement.vote(genesis.domain(), Epoch.FIRST, view, Hash.ZERO);
    for (int member = 1; member <= 4; member++) {
      Signature signature =
          Ed25519.signer(keys.get(member))
              .sign(member == 3 ? plain : commit)
              .toCompletableFuture()
              .join();
      waiting.add(codec.encode(new CommitVote(view, Epoch.FIRST, Hash.ZERO, member, signature)));
    }
    waiting.add(vote(1, 7, 7));
    for (int member = 1; member <= 4; member++) {
      CommitVote next = (CommitVote) codec.decode(waiting.remove());
      bursts.before(next);
      assertEquals(
          member != 3, bursts.verify(keys.get(member).publicKey(), commit, next.signature()));
    }
    assertEquals(List.of(6, 4), batches);
  }
}
