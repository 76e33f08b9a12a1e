package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.trie.Nodes;
import io.hotshot4j.state.internal.trie.Ref;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.internal.wire.Envelope;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;

/** Executes the requests of one block. The caller has verified their signatures. */
public final class BlockRun<R> {
  /** A block prunes this many expired requests, and 2 more for each that it adds. */
  private static final int PRUNED_AT_LEAST = 64;

  /** No call begins once a block has written this much, which bounds the memory of its layer. */
  private static final long FULL_BYTES = 8 << 20;

  private final StateMachine<R> machine;
  private final Slot slot;
  private final Overlay state;
  private final Committees committees;
  private final List<Executed<R>> executed = new ArrayList<>();
  private int callsLeft;

  private record Info(
      BlockHeight height, Instant time, Proposer proposer, Committee committee, PublicKey client)
      implements BlockInfo {}

  public BlockRun(StateMachine<R> machine, Verifier keys, Trie parent, Slot slot) {
    this.machine = machine;
    this.slot = slot;
    this.state = new Overlay(parent);
    this.committees = new Committees(state, slot.epoch(), keys);
    this.callsLeft = slot.epoch().genesis().maxTransactions();
  }

  /** Returns the state before the first block. */
  public static Trie genesis(StateMachine<?> machine, Verifier keys, Genesis genesis, Nodes nodes) {
    Overlay state = new Overlay(new Trie(nodes, null));
    Committees committees = new Committees(state, Membership.of(genesis), keys);
    machine.genesis(new Writing(state, BlockHeight.GENESIS, committees, Optional.empty()));
    return state.finish(none -> {});
  }

  /**
   * Executes a request, or returns why it cannot come next in this block and changes nothing.
   *
   * @param skips asked before each call, by its index, whether to postpone it
   * @throws JvmFailure if the JVM fails to execute it. After any exception, this run is unusable
   */
  public Optional<String> add(Envelope request, IntPredicate skips) {
    Optional<String> objection = objection(request);
    if (objection.isPresent()) {
      return objection;
    }
    Store store = new Writing(state, slot.height(), committees, Optional.of(request.client()));
    Instant time = Instant.ofEpochMilli(slot.millis());
    BlockInfo info =
        new Info(slot.height(), time, slot.proposer(), slot.epoch().committee(), request.client());
    List<CallResult<R>> results = new ArrayList<>(request.calls().size());
    boolean isSettled = request.calls().isEmpty();
    for (Transaction call : request.calls()) {
      CallResult<R> result =
          isFull() || skips.test(results.size())
              ? CallResult.of(CallResult.Status.LATER)
              : execute(request, call, store, info);
      results.add(result);
      isSettled |= result.status() != CallResult.Status.LATER;
    }
    if (!isSettled) {
      return Optional.of("is postponed by the state machine");
    }
    callsLeft -= results.size();
    Executed<R> done = new Executed<>(request.id(), slot.height(), results);
    executed.add(done);
    RequestTable.add(state, request, done);
    return Optional.empty();
  }

  private Optional<String> objection(Envelope request) {
    if (request.isExpiredAt(slot.millis())) {
      return Optional.of("has expired");
    }
    if (request.isPrematureAt(slot.millis())) {
      return Optional.of("expires too far in the future");
    }
    if (!hasRoomFor(request)) {
      return Optional.of("exceeds the block's limit on transactions or writes");
    }
    return state.get(RequestTable.key(request)).map(known -> "has been executed before");
  }

  private CallResult<R> execute(Envelope request, Transaction call, Store store, BlockInfo info) {
    state.begin();
    CallResult<R> result;
    try {
      Outcome<R> outcome = machine.execute(store, call, info);
      state.requireHealthy();
      result = CallResult.of(Objects.requireNonNull(outcome, "execute returned null"));
    } catch (Throwable e) {
      // Failure policy: what the machine's own code throws is an outcome, the same on every node.
      JvmFailure.throwIfCauseOf(e, request, slot.height());
      state.requireHealthy();
      result = new CallResult<>(CallResult.Status.THREW, null, e.toString(), e);
    }
    if (result.status() != CallResult.Status.DONE) {
      state.rollBack();
    }
    return result;
  }

  public BlockHeight height() {
    return slot.height();
  }

  /** Returns whether the block's limits allow a request to begin. */
  public boolean hasRoomFor(Envelope request) {
    return request.calls().size() <= callsLeft && !isFull();
  }

  private boolean isFull() {
    return state.bytesWritten() >= FULL_BYTES;
  }

  /** Ends the block. One without requests leaves the state unchanged. */
  public Layer<R> finish() {
    if (!executed.isEmpty()) {
      RequestTable.prune(state, slot.millis(), PRUNED_AT_LEAST + 2 * executed.size());
    }
    List<Ref> replaced = new ArrayList<>();
    return new Layer<>(slot, state.finish(replaced::add), replaced, executed);
  }
}
