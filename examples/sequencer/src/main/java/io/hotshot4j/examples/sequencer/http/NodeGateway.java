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
   * Submits transactions without blocking. Before the network starts, they wait in a separate pool.
   * Accepted and duplicate transactions survive a kill, if the node has storage.
   *
   * @return a result for each, in order. The future fails with an {@link IllegalStateException} if
   *     the node no longer accepts transactions, or with an {@link ApiError}; some may have been
   *     accepted even then. Dependent stages must not block.
   */
  CompletableFuture<List<SubmitResult>> submit(List<Transaction> transactions);

  /** Whether queries are so far behind consensus that submitters must wait. */
  boolean isBacklogged();

  /** Counts accepted transactions under the name of the submitter's token. */
  void submittedBy(String name, int count);

  /** Whether a transaction waits here to be decided. */
  boolean isPending(Hash transaction);

  /** Returns the node's status, or empty before the network has started. */
  Optional<NodeStatus> status();

  /** The network's genesis, once known. */
  Optional<Genesis> genesis();

  /** The epochs that the running node knows. */
  Optional<EpochHistory> epochs();

  /** Returns the running node's epoch and any pending change. */
  Optional<EpochStatus> epochStatus();

  /** The running node's epoch, otherwise the first one if the genesis is known. */
  default Optional<Membership> currentEpoch() {
    return epochStatus().map(EpochStatus::membership).or(() -> genesis().map(Membership::of));
  }

  /** Whether the network no longer needs this node. */
  default boolean mayLeave() {
    return epochStatus().filter(EpochStatus::mayLeave).isPresent();
  }

  /** This node's public key, once known. */
  Optional<PublicKey> key();

  /** This member's own share of the payload of the decided block at a height, if it has one. */
  Optional<PayloadShare> share(long height);

  /** Returns whether this node fetches the decided payloads that it does not already store. */
  boolean retrieves();

  /** Returns the signatures for contracts that this node has on the end of an epoch. */
  Optional<EndSignatures> endSignatures(Epoch epoch);

  /**
   * Returns the tree that members sign, if the node has started in a network with a DA committee.
   */
  default Optional<SettlementTree> settlementTree() {
    return Optional.empty();
  }

  /** Returns false while the block tree may be forged, because no header commits to it. */
  default boolean trustsBlockTree() {
    return true;
  }

  /** Returns false while the node is held after a forced rejoin, or cannot tell yet. */
  default boolean maySignStates() {
    return true;
  }

  /** Durably records that a signature on a state is about to leave this node. */
  default void recordSignedState() throws IOException {}

  /** Returns the follower of a node that has {@code --l1-inbox}. */
  default Optional<L1Follower> l1Follower() {
    return Optional.empty();
  }

  /** Returns the status of a node that has {@code --l1-provider}. */
  default Optional<EthereumStatus> ethereumStatus() {
    return Optional.empty();
  }

  /** Returns the decided L1 position, with or without a follower; empty before the first batch. */
  default Optional<L1Position> l1Position() {
    return Optional.empty();
  }

  /** Returns the report for the command {@code recover}, if the engine runs. */
  default Optional<NodeReport> recoveryReport(long askedHeight) {
    return Optional.empty();
  }

  /** Returns the key with which this node signs for contracts, whether or not it is a member. */
  EthereumKey ethereumKey();

  /** How frames reach another node. */
  default MemberPath pathTo(PublicKey peer) {
    return MemberPath.NONE;
  }

  /** How frames reach each member of an epoch, in the order of the committee. */
  default List<MemberPath> paths(Membership epoch) {
    Optional<PublicKey> self = key();
    return epoch.committee().members().stream()
        .map(Member::key)
        .map(key -> self.equals(Optional.of(key)) ? MemberPath.SELF : pathTo(key))
        .toList();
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

  /** Returns the node's status, which is blank if it has no connection to Ethereum. */
  default EthereumStatus ethereumStatusOrBlank() {
    return ethereumStatus()
        .orElseGet(
            () ->
                new EthereumStatus(
                    Map.of(),
                    Optional.empty(),
                    Optional.empty(),
                    OptionalLong.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty()));
  }

  /** Returns the report for the status route and the page. */
  default L1Report l1Report() {
    return L1Report.of(l1Position(), ethereumStatusOrBlank());
  }
}
