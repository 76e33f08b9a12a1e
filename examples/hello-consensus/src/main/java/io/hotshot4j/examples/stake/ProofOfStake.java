package io.hotshot4j.examples.stake;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.hotshot4j.api.*;
import io.hotshot4j.api.app.*;
import io.hotshot4j.api.crypto.*;
import io.hotshot4j.api.types.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Orders the notes of its own pool, rewards voters, and removes a member that signs twice. */
public final class ProofOfStake implements ManagedApplication {
  private final Verifier verifier;
  private final Consumer<String> output;
  private final Set<Transaction> pool = new LinkedHashSet<>();
  private final Set<Transaction> decided = new HashSet<>();
  private @Nullable Ledger ledger;
  private @Nullable HotShotNode engine;
  private Consumer<Bytes> gossip = message -> {};

  /** Whether this member's next block may take a transaction from its pool. */
  private boolean mayHaveWork;

  ProofOfStake(Verifier verifier, Consumer<String> output) {
    this.verifier = verifier;
    this.output = output;
  }

  @Override
  public synchronized void setEpochHistory(EpochHistory epochs) {
    ledger = new Ledger(epochs, verifier);
    var members = epochs.latest().genesis().committee().members();
    members.forEach(member -> ledger().stakes.put(member.key(), member.stake()));
  }

  // snippet:channel
  @Override
  public synchronized void attach(HotShotNode node) {
    engine = node;
    gossip = node.openChannel(0, 100_000, (from, bytes) -> add(Transaction.of(bytes)))::broadcast;
  }

  synchronized void submit(Transaction transaction) {
    if (add(transaction)) {
      gossip.accept(transaction.bytes());
    }
  }

  // end:channel

  // snippet:pool
  private synchronized boolean add(Transaction transaction) {
    boolean fits = pool.size() < 10_000 && transaction.bytes().length() <= 1_024;
    boolean isWanted = fits && !decided.contains(transaction) && ledger().admits(transaction);
    if (isWanted && pool.add(transaction) && engine != null) {
      mayHaveWork = true;
      engine.requestBlock();
    }
    return isWanted;
  }

  @Override
  public synchronized CompletionStage<BlockDraft> build(BuildContext context, BlockStamp stamp) {
    Ledger next = ledger(context.parentState()).copy(context.view());
    var fresh = context.fit(stamp.withoutUndecided(pool));
    var payload = Payload.of(fresh.stream().filter(next::execute).toList());
    // An undecided block may be abandoned, so its transactions count too.
    var payloads = Stream.concat(Stream.of(payload), stamp.undecided().orElse(List.of()).stream());
    mayHaveWork = payloads.anyMatch(each -> !each.transactions().isEmpty());
    var votes = stamp.certificate().map(it -> it.write(new CanonicalWriter(0)).toBytes());
    next.reward(stamp.missedLeaders(), stamp.certificate());
    Hash state = next.commitment(context.view());
    return completedStage(new BlockDraft(payload, state, votes.orElse(Bytes.EMPTY)));
  }

  // end:pool

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    try {
      Ledger next = ledger(block.parentState()).after(block.block(), block.payload());
      var commitment = next.commitment(block.block().view());
      return completedStage(Verdict.accept(new StateRef(commitment, next)));
    } catch (DecodeException e) {
      return completedStage(Verdict.reject(e.toString()));
    }
  }

  @Override
  public synchronized CompletionStage<Void> onDecide(DecidedBlock block) {
    if (block.height().isAfter(ledger().last.height())) {
      try {
        ledger = ledger().after(block.block(), block.payload());
      } catch (DecodeException e) {
        return CompletableFuture.failedStage(e);
      }
      block.transactions().forEach(each -> output.accept("decided " + each.hash()));
      output.accept(block.height() + " in epoch " + block.block().leaf().epoch() + ": " + ledger);
    }
    decided.addAll(block.transactions());
    pool.removeIf(each -> decided.contains(each) || !ledger().admits(each));
    if (engine != null) {
      engine.equivocations().forEach(proof -> submit(Transaction.of(proof.encoded())));
      // snippet:request
      mayHaveWork |= !block.transactions().isEmpty(); // They may have unblocked others.
      if (mayHaveWork && !pool.isEmpty()) {
        engine.requestBlock();
      }
      // end:request
    }
    return completedStage(null);
  }

  @Override
  public Optional<Committee> committee(StateRef after) {
    var stakes = ledger(after).stakes.entrySet().stream();
    return Optional.of(
        Committee.of(stakes.map(it -> new Member(it.getKey(), it.getValue())).toList()));
  }

  private Ledger ledger(StateRef state) {
    return state.reference() instanceof Ledger undecided ? undecided : ledger();
  }

  synchronized Ledger ledger() {
    return Objects.requireNonNull(ledger);
  }

  @Override
  public CompletionStage<Void> failure() {
    return new CompletableFuture<>();
  }

  @Override
  public void close() {}
}
