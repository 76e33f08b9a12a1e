package io.hotshot4j.state;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Status;
import io.hotshot4j.light.CertifiedStateProof;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.chain.ChainTools;
import io.hotshot4j.state.internal.exec.ReadOnlyStateView;
import io.hotshot4j.state.internal.store.StateVersion;
import io.hotshot4j.state.internal.store.VersionedStore;
import io.hotshot4j.state.internal.trie.SnapshotChunkVerifier;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.receipt.BlockReceipt;
import io.hotshot4j.state.receipt.CallPage;
import io.hotshot4j.state.receipt.ReceiptHandler;
import io.hotshot4j.state.receipt.ReceiptUnavailableException;
import io.hotshot4j.state.receipt.Subscription;
import io.hotshot4j.state.request.Applied;
import io.hotshot4j.state.request.QueryResult;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.typed.Query;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A running node of a replicated state machine. Thread-safe.
 *
 * <p>Every returned future completes, at the latest 10 s after the {@linkplain
 * StateBuilder#requestLifetime request's lifetime}. Failures are {@link RequestException}s.
 * Cancelling a future does not withdraw its transaction. Queries run on 16 threads of their own, so
 * they never delay a write. Dependent actions run on 4 threads, so one that blocks delays other
 * actions, but not consensus. While actions wait for futures, that pool grows to 128 threads. An
 * action can always wait for a future of this node, but should not wait for a combination of them,
 * which needs a free thread.
 *
 * @param <R> the type of the state machine's results
 */
public interface ReplicatedState<R> extends AutoCloseable {
  /**
   * Begins to configure a node.
   *
   * @param backend this node's own {@link Backend}, which the node closes
   */
  static <R> StateBuilder<R> builder(StateMachine<R> machine, StateBackend backend) {
    return new StateBuilder<>(machine, backend);
  }

  /** Returns the tools that back up, restore and check a home, and verify its snapshots. */
  static ChainTools chainTools(Path home) {
    return ChainTools.of(NodeHome.of(home)).snapshotVerifier(SnapshotChunkVerifier::new);
  }

  /**
   * Runs a query on the state in a stopped node's backend, without its blocks, and changes nothing.
   * Nothing confirms that state, and it may be in the middle of a migration. The caller closes the
   * backend.
   *
   * @throws HotShotException if the backend has no state of this genesis and owner
   */
  static <T> T readStored(
      StateBackend backend, Genesis genesis, PublicKey owner, Function<StateView, T> query) {
    StateVersion stored = new VersionedStore(backend, genesis, owner, 32 << 20).current();
    if (stored.height().equals(BlockHeight.GENESIS)) {
      throw new HotShotException(backend + " has no state after any block; check its address");
    }
    return ReadOnlyStateView.run(stored.trie(), stored.height(), stored.millis(), query);
  }

  /**
   * Executes a transaction once, and completes when its block is final and applied on this node.
   * Two calls with equal bytes run twice, and concurrent calls run in any order. Does not block.
   */
  CompletableFuture<Applied<R>> execute(Transaction transaction);

  /**
   * Executes a request, or reports its outcome if it has run before. It is safe to repeat this call
   * at any node.
   */
  CompletableFuture<Applied<R>> execute(Request request);

  /**
   * Signs a request with this node's key, without submitting it. It is valid for 10 minutes longer
   * than the node's other requests, so that it can be retried after a timeout.
   *
   * @throws RequestException if the transaction is too large
   */
  Request prepare(Transaction transaction);

  /**
   * Runs a query on one version of the decided state. If the query throws or the state is damaged,
   * the future fails with that exception. A read waits for the end of a migration, and for an
   * unavailable backend. If its time is up, it fails, but a running query is not interrupted.
   */
  <T> CompletableFuture<T> read(Consistency consistency, Function<StateView, T> query);

  /**
   * Like {@link #read}, for a query whose arguments an outsider has chosen. It has the work limit
   * of a call, and fails with {@link RequestException.Reason#THREW} if it exceeds that or throws.
   * Such queries, simulations and searches share a few threads, so that they delay only each other.
   */
  <A> CompletableFuture<QueryResult<A>> query(Consistency consistency, Query<A> query);

  /**
   * Returns the outcome that a call would have as the first call of the next block, and changes
   * nothing. It runs the machine's {@code check} on the latest state, and then {@code beginBlock}
   * and {@code execute}, on a different thread from the one that executes blocks. The result's
   * height is that of the state which was read. A call that would be postponed is refused.
   */
  CompletableFuture<Applied<R>> simulate(
      Consistency consistency, PublicKey client, Transaction transaction);

  /**
   * Searches the {@linkplain StateBuilder#retainedReceiptBytes retained receipts} for calls.
   *
   * @param subject a client's key or address, or a request's id
   * @param cursor that of the previous page, or empty to begin with the newest call
   * @param limit the most calls in the page, from 1 to 1,000
   */
  CompletableFuture<QueryResult<CallPage>> findCalls(
      Consistency consistency, Bytes subject, Optional<String> cursor, int limit);

  /**
   * Reads the {@linkplain StateBuilder#retainedReceiptBytes retained receipts} of consecutive
   * blocks, including empty ones. The list ends early at the height that the consistency selects,
   * after about 8 MiB, or before a missing receipt. It is empty only if {@code from} is above that
   * height. The future fails with a {@link ReceiptUnavailableException} if the first is missing.
   *
   * @param from the first height. The genesis has no receipt, so 0 means 1
   * @param limit the most receipts in the list, from 1 to 1,000
   * @throws IllegalStateException if the node is configured to keep no receipts
   */
  CompletableFuture<List<BlockReceipt>> receipts(
      Consistency consistency, BlockHeight from, int limit);

  /**
   * Consents, for this member, to the next version of the machine, without waiting for all members.
   * The network switches once members with more than two thirds of the stake consent, and nodes
   * without the new code then execute no further block. The consent lasts until a minute after this
   * node stops. {@link #summary} shows the switch. Does nothing if the switch has been made.
   *
   * @param machineVersion the version after the switch; 1 for the switch to {@linkplain StateRules
   *     state rules version 2}. It never consents to later rules
   * @throws IllegalStateException if this node is not a member or lacks that version, or if an
   *     earlier switch or migration must come first
   */
  void approveUpgrade(int machineVersion);

  /**
   * Consents, for this member, to a version of the {@linkplain StateRules state rules}. The network
   * switches once members with more than two thirds of the stake consent and no migration is under
   * way. Nodes of a release without those rules then stop, so upgrade all nodes first. The consent
   * lasts until a minute after this node stops. {@link #summary} shows the switch. Does nothing if
   * the network has those rules or later ones.
   *
   * <p>After a change of members, approvals wait up to 10 minutes for the signatures that L1 needs.
   *
   * @param rules from 2 to 4. Before 4, compare the nodes' {@link EventDigest}s
   * @throws IllegalArgumentException if this release lacks those rules
   * @throws IllegalStateException if this node is not a member
   */
  void approveRules(int rules);

  /**
   * Consents, for this member, to failing a message from L1 that holds back the others. Once
   * members with more than two thirds of the stake consent, it fails without a call of {@link
   * StateMachine#onL1Message}, and its deposit is refunded. Until then, the consent lasts as that
   * of {@link #approveRules} does. Does nothing if the message has been delivered.
   *
   * @param index the message that the problem of {@link #l1Status} names
   * @throws IllegalStateException if this node is not a member, the network lacks state rules
   *     version 3, or the message is not in the next batch that this node has. After a start, that
   *     batch takes a few polls of L1 to arrive
   */
  void failL1Message(long index);

  /**
   * Passes the receipt of each decided block to a handler, from a height on, in order and without
   * gaps. Empty blocks are included. Each subscription has its own thread, so a slow handler delays
   * nothing else. It continues when the node leaves the network and returns.
   *
   * <p>To resume after a restart, store the height of each block together with what you derive from
   * it, and subscribe from the next height, at any node. To begin without history, {@link #read}
   * the state, and subscribe from the height after {@link StateView#height}.
   *
   * <p>A node keeps a {@linkplain StateBuilder#retainedReceiptBytes limited size} of receipts in
   * its backend. It loses them when it restores a snapshot: after a long absence, and at each start
   * with {@link Backend#memory}. A subscription that needs a lost receipt {@linkplain
   * Subscription#ended fails}; it never skips one.
   *
   * @param from the first height, which may be in the future. The genesis has no receipt, so 0
   *     means 1
   * @throws ReceiptUnavailableException if the node no longer has that height's receipt
   * @throws RequestException if the node has stopped
   * @throws IllegalStateException if the node is configured to keep no receipts
   */
  Subscription subscribe(BlockHeight from, ReceiptHandler handler);

  /**
   * Proves the value of a key, or that it is absent, to a wallet that has only the genesis and
   * {@code hotshot-light}. The proof of an absent key may contain another key and its value.
   *
   * <p>A state cannot be proved at height 0 or during a migration, and one that this node has
   * restored from a snapshot may lack its commit proof. {@link Consistency#at} then fails with
   * {@link RequestException.Reason#NOT_RETAINED}; any other consistency waits for a later block.
   */
  CompletableFuture<CertifiedStateProof> prove(Consistency consistency, Bytes key);

  /** Like {@link #prove(Consistency, Bytes)}, for the UTF-8 encoding of a key. */
  default CompletableFuture<CertifiedStateProof> prove(Consistency consistency, String key) {
    return prove(consistency, Bytes.ofUtf8(key));
  }

  /**
   * Like {@link #prove(Consistency, Bytes)}, for a wallet that keeps its verifier. The proof leaves
   * out the ends of epochs that the verifier has, so its size does not grow with their number.
   *
   * @param known the wallet's {@code verifier.epochs().latest().epoch()}
   */
  CompletableFuture<CertifiedStateProof> prove(Consistency consistency, Bytes key, Epoch known);

  /** Like {@link #prove(Consistency, Bytes, Epoch)}, for the UTF-8 encoding of a key. */
  default CompletableFuture<CertifiedStateProof> prove(
      Consistency consistency, String key, Epoch known) {
    return prove(consistency, Bytes.ofUtf8(key), known);
  }

  /** Returns whether the node is fit to serve clients and, if not, why. */
  NodeReadiness readiness();

  /**
   * Returns a stage that completes when the node is closed, and fails if the node stops for good,
   * as after a divergence or damage to its state. An outage of the backend and a full disk do
   * neither, because the node resumes by itself. A failed node must still be closed.
   */
  CompletionStage<@Nullable Void> ended();

  /** Returns a summary of the applied state. */
  StateSummary summary();

  /**
   * Returns metrics by name, for {@code HotShotMeters.ofState} or another metrics library: those of
   * the {@linkplain io.hotshot4j.node.Node#metrics disk}, the versions in force, whether an upgrade
   * or a migration is pending and, since the engine last started, the numbers of calls by outcome,
   * of failed hooks and of applied operations that later rules would refuse.
   */
  Map<String, Double> metrics();

  /**
   * Returns the L1 position after the applied block, and the status of this node's {@linkplain
   * StateBuilder#followL1 follower}, if it has one. If this node leaves messages out of its blocks,
   * the status's {@code problem} gives the reason. Does not block.
   */
  L1Status l1Status();

  /**
   * Returns the consensus node, for its status, events, epochs and metrics. It is replaced after
   * the node has left the network, for example because its disk was full.
   */
  HotShotNode engine();

  /**
   * Stops the node, fails pending calls and closes the backend. Idempotent. Returns in {@linkplain
   * HotShotNode#close bounded time} even if the state machine or the backend blocks.
   */
  @Override
  void close();
}
