package io.hotshot4j.runtime.internal.verify;

import io.hotshot4j.api.crypto.Claim;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.ViewMessage;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * Verifies a vote in one batch with the votes queued right behind it, and caches their results.
 * Each frame is still read, and rejected if invalid, as if it had arrived alone. Not thread-safe.
 */
final class VoteBatchVerifier implements Verifier {
  private static final int MAX_VOTES = 8;

  private final Committee committee;
  private final SigningDomain domain;
  private final WireCodec codec;
  private final Verifier signatures;
  private final IntFunction<List<Bytes>> behind;
  private final Map<Claim, Boolean> answers = new HashMap<>();
  private final Count votes = new Count();
  private final Count commitVotes = new Count();

  /** Counts consecutive votes for one view. */
  private static final class Count {
    private View view = View.GENESIS;
    private int seen;

    int add(View next) {
      seen = next.equals(view) ? seen + 1 : 1;
      view = next;
      return seen;
    }
  }

  VoteBatchVerifier(
      Membership membership,
      WireCodec codec,
      Verifier signatures,
      IntFunction<List<Bytes>> behind) {
    this.committee = membership.committee();
    this.domain = membership.domain();
    this.codec = codec;
    this.signatures = signatures;
    this.behind = behind;
  }

  /**
   * If the message, which is verified next, is a vote without a cached result, batch-verifies it
   * with the votes queued behind it and caches the results. Votes and commit votes form separate
   * batches.
   */
  void before(Message first) {
    Claim own = claim(first).orElse(null);
    if (own == null) {
      return;
    }
    Statement statement = own.statement();
    int seen = (first instanceof Vote ? votes : commitVotes).add(statement.view());
    if (answers.containsKey(own)) {
      return;
    }
    answers.clear();
    // Batch only enough votes for a quorum, because further ones are never verified. With unequal
    // stakes this number is an estimate.
    List<Bytes> frames = behind.apply(Math.min(MAX_VOTES - 1, committee.size() * 2 / 3 - seen));
    if (frames.isEmpty()) {
      return;
    }
    List<Claim> claims =
        Stream.concat(Stream.of(Optional.of(own)), frames.stream().map(this::claim))
            .takeWhile(Optional::isPresent)
            .map(Optional::get)
            .takeWhile(each -> isSameRound(each.statement(), statement))
            .distinct()
            .toList();
    BitSet valid = signatures.verifyAll(claims);
    for (int i = 0; i < claims.size(); i++) {
      answers.put(claims.get(i), valid.get(i));
    }
  }

  private static boolean isSameRound(Statement one, Statement other) {
    return one.type() == other.type() && one.view().equals(other.view());
  }

  private Optional<Claim> claim(Bytes frame) {
    try {
      return WireCodec.isVote(frame) ? claim(codec.decode(frame)) : Optional.empty();
    } catch (DecodeException _) {
      // The malformed frame is rejected later, when it is taken from the queue.
      return Optional.empty();
    }
  }

  private Optional<Claim> claim(Message message) {
    return switch (message) {
      case Vote vote -> claim(vote.signer(), vote.statement(domain), vote.signature());
      case CommitVote vote when domain.hasCommitVotes() ->
          claim(vote.signer(), vote.statement(domain), vote.signature());
      case ViewMessage _, Certificates _, PayloadMessage _, RequestMessage _, ResponseMessage _ ->
          Optional.empty();
    };
  }

  private Optional<Claim> claim(int signer, Statement statement, Signature signature) {
    return signer >= 0 && signer < committee.size()
        ? Optional.of(new Claim(committee.member(signer).key(), statement, signature))
        : Optional.empty();
  }

  @Override
  public boolean verify(PublicKey key, Statement statement, Signature signature) {
    Boolean known = answers.isEmpty() ? null : answers.get(new Claim(key, statement, signature));
    return known != null ? known : signatures.verify(key, statement, signature);
  }

  @Override
  public boolean isValidKey(PublicKey key) {
    return signatures.isValidKey(key);
  }
}
