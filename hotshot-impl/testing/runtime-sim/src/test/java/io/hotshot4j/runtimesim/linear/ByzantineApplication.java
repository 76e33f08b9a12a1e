package io.hotshot4j.runtimesim.linear;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.app.SnapshotVerifier;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.state.internal.app.StateApplication;
import io.hotshot4j.state.internal.wire.SignedRequest;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Proposes and votes for bad blocks, censors, and serves false snapshots. */
final class ByzantineApplication extends ForwardingApplication {
  private static final List<Event> TACTICS =
      List.of(
          Event.REPLAYED_REQUEST,
          Event.FORGED_REQUEST,
          Event.EXPIRED_REQUEST,
          Event.OLD_BARRIER,
          Event.FALSE_STATE,
          Event.CENSORSHIP);

  private final Cluster cluster;
  private final Attacks attacks;
  private final Dice dice;

  ByzantineApplication(StateApplication<Long> real, Cluster cluster, Dice dice) {
    super(real);
    this.cluster = cluster;
    this.attacks = cluster.attacks;
    this.dice = dice;
  }

  @Override
  public CompletionStage<BlockDraft> build(BuildContext context, BlockStamp stamp) {
    attacks.pending.addAll(context.pending());
    List<Transaction> pending = new ArrayList<>(context.pending());
    // So that the twins' blocks have different effects.
    Collections.rotate(pending, dice.below(8));
    if (dice.chance(0.4)) {
      return build(context, stamp, pending);
    }
    Event tactic = dice.pick(TACTICS);
    Optional<Transaction> bad = badRequest(tactic, stamp.timestampMillis());
    boolean censors = tactic == Event.CENSORSHIP && pending.removeIf(_ -> dice.chance(0.8));
    if (bad.isEmpty() && !censors && tactic != Event.FALSE_STATE) {
      return build(context, stamp, pending);
    }
    // If the library lacked a check, it would take the request and compute a state that passes.
    return build(context, stamp, with(pending, bad))
        .exceptionallyCompose(_ -> build(context, stamp, pending))
        .thenApply(draft -> {
          Payload payload = Payload.of(with(draft.payload().transactions(), bad));
          Hash state =
              tactic == Event.FALSE_STATE
                  ? Sha256.hash(Bytes.ofLong(dice.number()))
                  : draft.stateCommitment();
          Hash parent = context.parent().commitment();
          attacks.drafts.put(
              new Attacks.Draft(parent, context.view(), stamp.timestampMillis(), payload, state),
              tactic);
          return new BlockDraft(payload, state, draft.header());
        });
  }

  private CompletionStage<BlockDraft> build(
      BuildContext context, BlockStamp stamp, List<Transaction> pending) {
    return real.build(
        new BuildContext(
            context.view(),
            context.parent(),
            context.parentState(),
            pending,
            context.maxTransactions(),
            context.maxPayloadBytes(),
            context.timeLeft()),
        stamp);
  }

  private static List<Transaction> with(List<Transaction> all, Optional<Transaction> extra) {
    return Stream.concat(all.stream(), extra.stream()).distinct().toList();
  }

  private Optional<Transaction> badRequest(Event tactic, long now) {
    return switch (tactic) {
      case REPLAYED_REQUEST ->
          pick(attacks.decided, each -> !each.calls().isEmpty() && each.expiry() > now);
      case OLD_BARRIER -> pick(attacks.decided, each -> each.calls().isEmpty());
      case EXPIRED_REQUEST ->
          pick(attacks.pending, each -> !each.calls().isEmpty() && each.expiry() <= now);
      case FORGED_REQUEST ->
          pick(attacks.pending, each -> !each.calls().isEmpty() && each.expiry() > now)
              .map(this::renumbered);
      default -> Optional.empty();
    };
  }

  private Optional<Transaction> pick(Set<Transaction> from, Predicate<SignedRequest> fits) {
    List<Transaction> all = from.stream().filter(each -> fits.test(open(each))).toList();
    return all.isEmpty() ? Optional.empty() : Optional.of(dice.pick(all));
  }

  /** Returns a request with another sequence number, and the signature of the original. */
  private Transaction renumbered(Transaction request) {
    record Forger(PublicKey publicKey, Signature copied) implements Signer {
      @Override
      public CompletionStage<Signature> sign(Statement statement) {
        return CompletableFuture.completedStage(copied);
      }
    }
    SignedRequest old = open(request);
    Signer forger = new Forger(old.client(), old.signature());
    return SignedRequest.sign(
            cluster.genesis.domain(), forger, dice.number(), old.expiry(), old.calls())
        .toCompletableFuture()
        .join()
        .encoded();
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock proposed) {
    Attacks.Draft draft = Attacks.Draft.of(proposed);
    Event tactic = attacks.drafts.get(draft);
    return tactic == null || tactic == Event.CENSORSHIP
        ? real.validate(proposed)
        : CompletableFuture.completedStage(Verdict.accept(StateRef.of(draft.state())));
  }

  @Override
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    attacks.decided.addAll(block.transactions());
    return real.onDecide(block);
  }

  @Override
  public SnapshotChunks openSnapshot(DecidedBlock at) throws IOException {
    List<Bytes> all = new ArrayList<>();
    try (SnapshotChunks chunks = real.openSnapshot(at)) {
      for (var chunk = chunks.next(); chunk.isPresent(); chunk = chunks.next()) {
        all.add(chunk.get());
      }
    }
    int index = dice.below(all.size());
    byte[] altered = all.get(index).toByteArray();
    altered[dice.below(altered.length)] ^= 1;
    attacks.chunks.put(Bytes.wrap(altered), all.set(index, Bytes.wrap(altered)));
    ArrayDeque<Bytes> left = new ArrayDeque<>(all);
    return () -> Optional.ofNullable(left.poll());
  }

  @Override
  public SnapshotVerifier snapshotVerifier(Hash stateCommitment) {
    SnapshotVerifier verifier = real.snapshotVerifier(stateCommitment);
    return chunk -> verifier.accept(genuine(chunk));
  }

  @Override
  public CompletionStage<Void> restore(Block at, SnapshotChunks chunks) {
    return real.restore(at, () -> chunks.next().map(this::genuine));
  }

  private Bytes genuine(Bytes chunk) {
    return attacks.chunks.getOrDefault(chunk, chunk);
  }
}
