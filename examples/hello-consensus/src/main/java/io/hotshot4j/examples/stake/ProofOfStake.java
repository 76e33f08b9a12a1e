package io.hotshot4j.examples.stake;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.hotshot4j.api.*;
import io.hotshot4j.api.app.*;
import io.hotshot4j.api.crypto.*;
import io.hotshot4j.api.types.*;
import java.sql.SQLException;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Connects the ledger, its database and its own pool to the engine. */
public final class ProofOfStake implements DurableApplication, ManagedApplication {
  volatile Ledger ledger = new Ledger();
  private final Verifier verifier;
  private final Consumer<String> output;
  private final Map<String, Transaction> pool = Collections.synchronizedMap(new LinkedHashMap<>());
  private @Nullable Database database;
  private @Nullable Rules rules;
  private @Nullable HotShotNode engine;
  private @Nullable MessageChannel channel;
  private boolean mayHaveWork;

  /** Starts an empty chain that is kept only in memory. */
  ProofOfStake(Verifier verifier, Consumer<String> output) {
    this.verifier = verifier;
    this.output = output;
  }

  ProofOfStake(Verifier verifier, Consumer<String> output, Database database) throws SQLException {
    this(verifier, output);
    this.database = database;
    ledger = database.load();
  }

  @Override
  public void setEpochHistory(EpochHistory epochs) {
    rules = new Rules(epochs, verifier);
  }

  @Override
  public synchronized void attach(HotShotNode node) {
    engine = node;
    channel = node.openChannel(0, 100_000, (_, bytes) -> add(Transaction.of(bytes)));
    pool.values().forEach(this::submit); // These arrived while the node was starting.
  }

  synchronized void submit(Transaction transaction) {
    if (add(transaction) && channel != null) {
      String key = slot(transaction).orElseThrow();
      channel.broadcastWhile(transaction.bytes(), () -> Objects.equals(pool.get(key), transaction));
    }
  }

  /** Returns a transaction's place in the pool. Each sender has 64, so none can fill it alone. */
  private Optional<String> slot(Transaction transaction) {
    return Order.of(transaction)
        .filter(order -> ledger.ahead(order) >= 0 && ledger.ahead(order) < 64)
        .map(order -> order.from() + " " + order.nonce())
        .or(() -> rules().culprit(ledger, transaction).map(PublicKey::toString));
  }

  private synchronized boolean add(Transaction transaction) {
    Optional<String> slot = slot(transaction);
    if (slot.isEmpty() || pool.size() >= 10_000 || !rules().isAuthentic(transaction)) {
      return false;
    }
    if (!transaction.equals(pool.put(slot.get(), transaction)) && engine != null) {
      mayHaveWork = true;
      engine.requestBlock();
    }
    return true;
  }

  @Override
  public synchronized CompletionStage<BlockDraft> build(BuildContext context, BlockStamp stamp) {
    Ledger next = rules().begin(ledger(context.parentState()), context.view());
    var byTurn = Comparator.comparing((Transaction it) -> Order.of(it).map(next::ahead).orElse(0L));
    var fresh = context.fit(stamp.withoutUndecided(pool.values().stream().sorted(byTurn).toList()));
    var payload = Payload.of(fresh.stream().filter(each -> rules().execute(next, each)).toList());
    // An undecided block may be abandoned, so its transactions count too.
    var undecided = stamp.undecided().orElse(List.of()).stream().map(Payload::transactions);
    mayHaveWork = !payload.transactions().isEmpty() || !undecided.allMatch(List::isEmpty);
    var votes = stamp.certificate().map(it -> it.write(new CanonicalWriter(0)).toBytes());
    rules().reward(next, stamp.missedLeaders(), stamp.certificate());
    Hash state = next.seal(payload).commitment();
    return completedStage(new BlockDraft(payload, state, votes.orElse(Bytes.EMPTY)));
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    try {
      Ledger next = rules().after(ledger(block.parentState()), block.block(), block.payload());
      return completedStage(Verdict.accept(new StateRef(next.commitment(), next)));
    } catch (DecodeException e) {
      return completedStage(Verdict.reject(e.toString()));
    }
  }

  private Ledger ledger(StateRef state) {
    return state.reference() instanceof Ledger undecided ? undecided : ledger;
  }

  @Override
  public Optional<DurableState> durableState() {
    return Optional.of(new DurableState(new BlockHeight(ledger.height), ledger.commitment()));
  }

  private void apply(DecidedBlock block) throws DecodeException, SQLException {
    if (block.height().value() > ledger.height) { // After a crash, a block may be repeated.
      Ledger next = rules().after(ledger, block.block(), block.payload());
      if (database != null) {
        database.write(ledger, next);
        database.sql().commit(); // One transaction has the block's effects and its height.
      }
      ledger = next;
      block.transactions().forEach(each -> output.accept("decided " + each.hash()));
      output.accept("block " + next.number + " in epoch " + block.block().leaf().epoch());
    }
  }

  @Override
  public synchronized CompletionStage<Void> onDecide(DecidedBlock block) {
    try {
      apply(block);
    } catch (DecodeException | SQLException e) {
      return CompletableFuture.failedStage(e);
    }
    pool.values().removeIf(each -> slot(each).isEmpty());
    if (engine != null) {
      engine.equivocations().forEach(proof -> submit(Transaction.of(proof.encoded())));
      mayHaveWork |= !block.transactions().isEmpty(); // They may have unblocked others.
      if (mayHaveWork && !pool.isEmpty()) {
        engine.requestBlock();
      }
    }
    return completedStage(null);
  }

  @Override
  public Optional<Committee> committee(StateRef after) {
    return Optional.of(ledger(after).members()).filter(all -> !all.isEmpty()).map(Committee::of);
  }

  private Rules rules() {
    return Objects.requireNonNull(rules);
  }

  @Override
  public CompletionStage<Void> failure() {
    return new CompletableFuture<>();
  }

  @Override
  public void close() {}
}
