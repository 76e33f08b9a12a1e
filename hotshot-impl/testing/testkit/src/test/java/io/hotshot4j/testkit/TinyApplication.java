package io.hotshot4j.testkit;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.ProposerSchedule;
import io.hotshot4j.api.types.Transaction;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A ledger whose state is a hash over everything in it, with defects to choose from. */
final class TinyApplication implements DispersedApplication {
  static final Hash INITIAL_STATE = Statements.hash(0x17);

  /** What it keeps over a restart, as far as it is asked to. */
  static final class Ledger {
    long height;
    Hash state = INITIAL_STATE;
    final List<Transaction> entries = new ArrayList<>();
  }

  private final AppDefect defect;
  private final Ledger ledger;
  private final int node;
  private final Map<Hash, Integer> asked = new HashMap<>();
  private @Nullable ProposerSchedule proposers;

  TinyApplication(AppDefect defect, Ledger ledger, int node) {
    this.defect = defect;
    this.ledger = ledger;
    this.node = node;
  }

  Object state() {
    return List.of(ledger.height, ledger.state, List.copyOf(ledger.entries));
  }

  @Override
  public BlockHeight onStart(BlockHeight lastDecided) {
    if (defect == AppDefect.STARTS_AHEAD) {
      return new BlockHeight(lastDecided.value() == 5 ? 6 : lastDecided.value());
    }
    boolean claims = defect == AppDefect.CLAIMS_MORE_THAN_IT_KEPT && ledger.height > 2;
    return new BlockHeight(
        claims ? lastDecided.value() : Math.min(ledger.height, lastDecided.value()));
  }

  @Override
  public Optional<Hash> stateCommitmentAtStart() {
    return Optional.of(
        defect == AppDefect.REPORTS_A_STALE_COMMITMENT ? INITIAL_STATE : ledger.state);
  }

  @Override
  public Hash commit(Payload payload) {
    if (defect == AppDefect.COMMIT_THROWS_ON_OTHER_THREADS
        && Thread.currentThread().getName().startsWith("tck")) {
      throw new ConcurrentModificationException();
    }
    CanonicalWriter writer = new CanonicalWriter(64);
    if (defect == AppDefect.COMMITS_TO_SOMETHING_OF_ITS_OWN
        && Thread.currentThread().getName().startsWith("tck")) {
      writer.i32(node);
    }
    return defect == AppDefect.COMMITS_TO_THE_COUNT_ONLY
        ? writer.i32(payload.transactions().size()).sha256()
        : writer.hash(payload.merkleRoot()).sha256();
  }

  @Override
  public Optional<String> objectionTo(Transaction transaction) {
    boolean early =
        defect == AppDefect.REFUSES_WHAT_MAY_COME_LATER
            && ledger.height < 3
            && transaction.utf8().equals("transaction 20");
    boolean forgets = defect == AppDefect.FORGETS_WHAT_IT_HAS_REFUSED && ledger.height > 3;
    return early || isGarbage(transaction) && !forgets
        ? Optional.of("not a transaction")
        : Optional.empty();
  }

  private static boolean isGarbage(Transaction transaction) {
    return !transaction.utf8().startsWith("transaction");
  }

  /** Once it is in a block it is of no more use. */
  @Override
  public Optional<String> objectionToPending(Transaction transaction) {
    return ledger.entries.contains(transaction) ? Optional.of("again") : objectionTo(transaction);
  }

  @Override
  public void setProposerSchedule(ProposerSchedule schedule) {
    proposers = schedule;
  }

  @Override
  public CompletionStage<BlockDraft> build(BuildContext context, BlockStamp stamp) {
    List<Transaction> pending = new ArrayList<>(context.pending());
    if (defect != AppDefect.BUILDS_WITH_WHAT_IT_REFUSES) {
      pending.removeIf(each -> objectionToPending(each).isPresent());
    }
    if (defect == AppDefect.IGNORES_THE_LIMITS && context.maxPayloadBytes() < 200) {
      pending.add(Transaction.of(Bytes.wrap(new byte[200])));
    }
    Payload payload = Payload.of(pending);
    long millis =
        defect == AppDefect.GUESSES_THE_TIMESTAMP
            ? context.parent().header().timestampMillis() + 1_000
            : stamp.timestampMillis();
    int proposer =
        defect == AppDefect.TAKES_THE_PROPOSER_FROM_THE_HEIGHT
            ? (int) context.parent().height().next().value() % 4
            : stamp.proposer().index();
    Hash before = stateAfter(context.parent().height(), context.parentState());
    boolean miscounts =
        defect == AppDefect.BUILDS_ONE_TRANSACTION_WRONGLY
            && pending.contains(Transaction.ofUtf8("transaction 37"));
    Hash after = after(before, payload, miscounts ? 0 : millis, proposer);
    return CompletableFuture.completedStage(new BlockDraft(payload, after, Bytes.EMPTY));
  }

  /** The state before the first block is its own, whatever the genesis says. */
  private static Hash stateAfter(BlockHeight height, StateRef state) {
    return height.equals(BlockHeight.GENESIS) ? INITIAL_STATE : state.commitment();
  }

  private static Hash after(Hash before, Payload payload, long millis, int proposer) {
    return payload.transactions().isEmpty()
        ? before
        : new CanonicalWriter(64)
            .hash(before)
            .hash(payload.merkleRoot())
            .i64(millis)
            .i32(proposer)
            .sha256();
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    Payload payload = block.payload();
    int times = asked.merge(block.block().commitment(), 1, Integer::sum);
    boolean isGarbage = payload.transactions().stream().anyMatch(TinyApplication::isGarbage);
    if (defect == AppDefect.THROWS_AT_GARBAGE && isGarbage) {
      throw new IllegalArgumentException("this is no transaction");
    }
    if (defect == AppDefect.FAILS_ON_THE_EMPTY_BLOCK && payload.transactions().isEmpty()) {
      return CompletableFuture.failedStage(new IllegalStateException("nothing in it"));
    }
    if (isGarbage) {
      return CompletableFuture.completedStage(
          defect == AppDefect.JUDGES_GARBAGE_BY_CHANCE && node % 2 == 1
              ? Verdict.accept(block.parentState())
              : Verdict.reject("not a transaction"));
    }
    if (defect == AppDefect.REJECTS_WHAT_IT_BUILT && block.block().height().value() == 8) {
      return CompletableFuture.completedStage(Verdict.reject("I do not like it"));
    }
    if (defect == AppDefect.NEEDS_ITS_REFERENCES
        && block.block().height().value() > 1
        && block.parentState().reference() == null) {
      return CompletableFuture.completedStage(Verdict.reject("on what?"));
    }
    BlockHeight parent = new BlockHeight(block.block().height().value() - 1);
    Hash after =
        after(
            stateAfter(parent, block.parentState()),
            payload,
            block.block().header().timestampMillis(),
            Objects.requireNonNull(proposers).proposer(block.block()).index());
    if (defect == AppDefect.PUTS_THE_BLOCK_HASH_INTO_THE_STATE
        && payload.transactions().isEmpty()) {
      return CompletableFuture.completedStage(
          Verdict.accept(StateRef.of(block.block().commitment())));
    }
    if (defect == AppDefect.APPLIES_WHAT_IT_ONLY_JUDGES && payload.transactions().size() == 1) {
      ledger.entries.addAll(payload.transactions());
    }
    if (defect == AppDefect.JUDGES_BY_HOW_OFTEN_IT_WAS_ASKED && times > 1) {
      after = Hash.ZERO;
    }
    Hash claimed = block.block().header().stateCommitment();
    if (defect == AppDefect.BELIEVES_THE_HEADER) {
      after = claimed;
    }
    return CompletableFuture.completedStage(
        after.equals(claimed)
            ? Verdict.accept(new StateRef(after, ledger))
            : Verdict.reject("another state"));
  }

  @Override
  public Payload effective(Payload payload) {
    boolean ignored =
        defect == AppDefect.COUNTS_NOTHING_OF_A_LONG_BLOCK && payload.transactions().size() > 4
            || defect == AppDefect.COUNTS_GARBAGE_BY_CHANCE
                && node % 2 == 1
                && payload.transactions().stream().anyMatch(TinyApplication::isGarbage);
    return ignored ? Payload.EMPTY : payload;
  }

  @Override
  public CompletionStage<Verdict> validateHeader(Block block, StateRef parentState) {
    if (needsPayload(block.header())) {
      return CompletableFuture.completedStage(Verdict.accept(parentState));
    }
    throw new AssertionError("blocks come with their payloads");
  }

  @Override
  public boolean needsPayload(BlockHeader header) {
    return defect == AppDefect.COMPUTES_ANOTHER_STATE_FROM_THE_HEADER;
  }

  @Override
  public CompletionStage<Void> onDecideHeader(Block block, CommitProof proof) {
    throw new AssertionError("blocks come with their payloads");
  }

  @Override
  public CompletionStage<Void> onPayload(BlockHeight height, Payload payload) {
    throw new AssertionError("blocks come with their payloads");
  }

  @Override
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    boolean repeated = block.height().value() <= ledger.height;
    if (!repeated || defect == AppDefect.COUNTS_A_REPEATED_BLOCK_TWICE) {
      ledger.height = block.height().value();
      ledger.state = block.block().header().stateCommitment();
      ledger.entries.addAll(block.transactions());
    }
    return CompletableFuture.completedStage(null);
  }
}
