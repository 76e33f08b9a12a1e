package io.hotshot4j.runtimesim.load;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtimesim.load.Workload.Failure;
import io.hotshot4j.runtimesim.load.Workload.Kind;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Counts transactions, as an application or as a state machine. A transaction is a text such as
 * {@code good 10 7}: its kind, its cost in milliseconds, and a number.
 */
final class Counter implements Application, StateMachine<Long> {
  static final Hash INITIAL = new CanonicalWriter(8).i64(0).sha256();

  final Set<Transaction> pool = new LinkedHashSet<>();

  /** Whether the own pool may have a transaction that the next block can take. */
  boolean wantsBlock;

  /** Whether the cause of the bad transactions' failure is gone. */
  boolean isRepaired;

  /** Whether this member computes another state for a transaction of the kind "disputed". */
  boolean dissents;

  /** The factor by which this member executes and commits more slowly than the workload says. */
  int slowdown = 1;

  /** The last committed block and the nonces that are used up to it, which survive a restart. */
  long committedHeight;

  long committedNonces;

  private final LoadNetwork network;
  private final Workload workload;
  private final CallTime time;

  Counter(LoadNetwork network, CallTime time) {
    this.network = network;
    this.workload = network.workload;
    this.time = time;
  }

  /** Spends the time for the transactions up to the first bad one, and returns whether none is. */
  private boolean run(List<Transaction> transactions, boolean ignoresBad) {
    double jitter = workload.jitters ? 0.25 + 1.5 * network.dice.unit() : 1;
    time.spend((long) (jitter * slowdown * workload.readMillis * LoadNetwork.MILLI));
    if (network.databaseWaitMillis(transactions) > 0) {
      throw new IllegalStateException("the database is down");
    }
    for (Transaction each : transactions) {
      String[] words = each.utf8().split(" ", 4);
      time.spend(slowdown * Long.parseLong(words[1]) * LoadNetwork.MILLI);
      if (words[0].equals("bad") && !isRepaired && !ignoresBad) {
        return false;
      }
    }
    return true;
  }

  private Hash after(StateRef parent, List<Transaction> transactions) {
    if (transactions.isEmpty() || workload.kind == Kind.STATELESS) {
      return parent.commitment();
    }
    boolean differs =
        dissents && transactions.stream().anyMatch(it -> it.utf8().startsWith("disputed"));
    int count = differs ? -1 : transactions.size();
    Hash next = new CanonicalWriter(40).hash(parent.commitment()).i32(count).sha256();
    return workload.hasNonces ? Nonces.record(next, parent, transactions) : next;
  }

  private <T> CompletionStage<T> fail() {
    return switch (workload.failure) {
      case OVERFLOWS -> throw new StackOverflowError("a bad transaction");
      case ALLOCATES_TOO_MUCH -> throw new OutOfMemoryError("a bad transaction");
      case MISSES_A_CLASS -> throw new NoClassDefFoundError("a bad transaction");
      case ASSERTS -> throw new AssertionError("a bad transaction");
      case HANGS -> new CompletableFuture<>();
      default -> throw new IllegalArgumentException("a bad transaction");
    };
  }

  @Override
  public CompletionStage<BlockDraft> build(BuildContext context, BlockStamp stamp) {
    if (workload.kind == Kind.DEFAULT_BUILD || workload.kind == Kind.STATELESS) {
      return build(context);
    }
    List<Transaction> taken = context.pending();
    if (workload.kind == Kind.OWN_POOL) {
      taken =
          context.fit(
              stamp.withoutUndecided(pool).stream()
                  .filter(each -> !each.utf8().startsWith("waiting"))
                  .toList());
    }
    taken = Nonces.inOrder(context.parentState(), taken);
    int count = Math.min(taken.size(), workload.buildLimit);
    int first = workload.prefersNewest ? taken.size() - count : 0;
    taken = taken.subList(first, first + count);
    if (workload.kind != Kind.CARELESS_BUILD && !run(taken, workload.buildsRejected)) {
      return fail();
    }
    wantsBlock = !taken.isEmpty(); // As in the book's recipe, a build that throws leaves it.
    Hash state = after(context.parentState(), taken);
    return completedStage(new BlockDraft(Payload.of(taken), state, Bytes.EMPTY));
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    List<Transaction> transactions = block.payload().transactions();
    if (workload.rejectsEmpty && transactions.isEmpty()) {
      return completedStage(Verdict.reject("a block needs a transaction"));
    }
    int valid = Nonces.countUntilGap(block.parentState(), transactions);
    if (run(transactions.subList(0, Math.min(valid + 1, transactions.size())), false)) {
      return completedStage(
          valid < transactions.size()
              ? Verdict.reject("a wrong nonce")
              : Verdict.accept(StateRef.of(after(block.parentState(), transactions))));
    }
    return workload.failure == Failure.REJECTED
        ? completedStage(Verdict.reject("a bad transaction"))
        : fail();
  }

  @Override
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    block.transactions().forEach(pool::remove);
    wantsBlock |= !block.transactions().isEmpty();
    return completedStage(null);
  }

  @Override
  public BlockHeight onStart(BlockHeight lastDecided) {
    return new BlockHeight(committedHeight);
  }

  @Override
  public Optional<String> objectionTo(Transaction transaction) {
    boolean isUsed = (committedNonces & Nonces.of(List.of(transaction))) != 0;
    return isUsed ? Optional.of("a used nonce") : Optional.empty();
  }

  @Override
  public Outcome<Long> execute(Store state, Transaction call, BlockInfo block) {
    if (!run(List.of(call), false)) {
      throw new StackOverflowError("a bad transaction");
    }
    return Outcome.done(state.add("count", 1));
  }
}
