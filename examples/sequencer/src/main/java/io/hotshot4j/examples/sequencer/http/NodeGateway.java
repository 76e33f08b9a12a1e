package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.PayloadShare;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.examples.sequencer.live.Activity;
import io.hotshot4j.examples.sequencer.live.MemberNames;
import io.hotshot4j.examples.sequencer.live.MemberPath;
import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.l1.L1Report;
import io.hotshot4j.program.internal.members.MemberGateway;
import io.hotshot4j.program.internal.recovery.NodeReport;
import io.hotshot4j.settlement.EthereumStatus;
import io.hotshot4j.settlement.types.EndSignatures;
import io.hotshot4j.settlement.types.SettlementTree;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** The API's view of the node, from before the network starts until after the node has stopped. */
public interface NodeGateway extends MemberGateway {
  /**
   * Submits transactions without blocking. Before the network starts, they wait in a separate
   * mempool. Accepted and duplicate transactions survive a kill of the process, if the node has
   * storage.
   *
   * @return a result for each, in order. The future fails with an {@link IllegalStateException} if
   *     the node no longer accepts transactions, or with an {@link ApiError}; some may have been
   *     accepted even then. Dependent stages must not block.
   */
  CompletableFuture<List<SubmitResult>> submit(List<Transaction> transactions);

  /** Returns whether the query database lags consensus so far that submissions are refused. */
  boolean isBacklogged();

  /** Adds accepted transactions to the metric for the bearer token with this name. */
  void submittedBy(String name, int count);

  /** Returns whether this node holds the transaction and has not seen it decided. */
  boolean isPending(Hash transaction);

  /** Returns whether this node has dropped the transaction, and cannot tell if it is decided. */
  boolean isInDoubt(Hash transaction);

  /** Returns the node's status, or empty before the network has started. */
  Optional<NodeStatus> status();

  /** The network's genesis, once known. */
  Optional<Genesis> genesis();

  /** The epochs that the running node knows. */
  Optional<EpochHistory> epochs();

  /** Returns the running node's epoch and any pending change. */
  Optional<EpochStatus> epochStatus();

  /**
   * Returns the current epoch's membership or, while consensus is not running, that of the genesis
   * if it is known.
   */
  default Optional<Membership> currentEpoch() {
    return epochStatus().map(EpochStatus::membership).or(() -> genesis().map(Membership::of));
  }

  /** Returns whether this node can be shut down because the network no longer needs it. */
  default boolean mayLeave() {
    return epochStatus().filter(EpochStatus::mayLeave).isPresent();
  }

  /** This node's public key, once known. */
  Optional<PublicKey> key();

  /** Returns this member's erasure-coded share of the payload at a height, if it has one. */
  Optional<PayloadShare> share(long height);

  /** Returns whether this node fetches the decided payloads that it does not already store. */
  boolean retrieves();

  /**
   * Returns the members' Ethereum signatures that this node has collected on an epoch's last block.
   * L1 contracts need them to accept the next committee.
   */
  Optional<EndSignatures> endSignatures(Epoch epoch);

  /**
   * Returns the Merkle tree of decided blocks whose root members sign for contracts. Empty unless
   * the node is running in a network with a data availability (DA) committee.
   */
  default Optional<SettlementTree> settlementTree() {
    return Optional.empty();
  }

  /**
   * Returns whether this node may sign the root of its Merkle tree of decided blocks. False while
   * the tree may be forged: no header commits to it, and the members have not confirmed it.
   */
  default boolean trustsBlockTree() {
    return true;
  }

  /**
   * Returns whether this node may sign finalized states for L1 contracts. False while signing is
   * suspended after a forced rejoin, or the node cannot tell yet.
   */
  default boolean maySignStates() {
    return true;
  }

  /**
   * Durably records that this node has signed a finalized state for L1 contracts. Call it before
   * the signature is sent.
   */
  default void recordSignedState() throws IOException {}

  /** Returns the component that reads messages from L1, if the node has {@code --l1-inbox}. */
  default Optional<L1Follower> l1Follower() {
    return Optional.empty();
  }

  /** Returns the status of the connection to L1, if the node has {@code --l1-provider}. */
  default Optional<EthereumStatus> ethereumStatus() {
    return Optional.empty();
  }

  /**
   * Returns how far the decided chain has consumed L1 messages, even if this node does not read L1
   * itself. Empty until the chain includes its first batch of them.
   */
  default Optional<L1Position> l1Position() {
    return Optional.empty();
  }

  /**
   * Returns the summary of this node's state that {@code sequencer recover} requests, or empty if
   * consensus is not running.
   */
  default Optional<NodeReport> recoveryReport(long askedHeight) {
    return Optional.empty();
  }

  /** Returns the key with which this node signs for contracts, whether or not it is a member. */
  EthereumKey ethereumKey();

  /** Returns the network path by which this node's messages reach a peer. */
  default MemberPath pathTo(PublicKey peer) {
    return MemberPath.NONE;
  }

  /** Returns the network path to each member of an epoch, in committee order. */
  default List<MemberPath> paths(Membership epoch) {
    Optional<PublicKey> self = key();
    return epoch.committee().members().stream()
        .map(Member::key)
        .map(key -> self.equals(Optional.of(key)) ? MemberPath.SELF : pathTo(key))
        .toList();
  }

  /** Returns the names that the status web page shows for members. */
  default MemberNames memberNames() {
    return MemberNames.NONE;
  }

  /** Returns the node's recent activity. */
  Activity activity();

  /** Returns the node's metrics in the Prometheus text format. */
  String meters();

  /** Returns whether the node is ready, and otherwise what it is waiting for. */
  Readiness readiness();

  /** Returns the error for a request that needs a started network. */
  @Override
  default ApiError notStarted() {
    return ApiError.unavailable(
        "not_started", "the network has not started: " + readiness().detail());
  }

  @Override
  default boolean hasStarted() {
    return status().isPresent();
  }

  /**
   * The node's readiness at one moment.
   *
   * @param ready whether the node is working normally
   * @param detail describes what it is doing or waiting for
   */
  record Readiness(boolean ready, String detail) {}

  /** Returns the status of the connection to L1, with all fields empty if there is none. */
  default EthereumStatus ethereumStatusOrBlank() {
    return ethereumStatus()
        .orElseGet(() ->
            new EthereumStatus(
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                OptionalLong.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty()));
  }

  /** Returns the node's L1 status, as {@code status/l1} and the status web page show it. */
  default L1Report l1Report() {
    return L1Report.of(l1Position(), ethereumStatusOrBlank());
  }
}
