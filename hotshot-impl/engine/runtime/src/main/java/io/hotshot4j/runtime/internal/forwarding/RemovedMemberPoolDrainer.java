package io.hotshot4j.runtime.internal.forwarding;

import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.NodeRemovedException;
import io.hotshot4j.api.NotAdmittedException;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.message.TransactionForward;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.context.SubmitterPolicy.Removal;
import io.hotshot4j.runtime.internal.loop.ReplicaLoop;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import io.hotshot4j.transport.PeerId;
import java.util.List;
import java.util.Optional;

/**
 * Hands over the pending transactions of a node whose key has been removed from the committee. The
 * node accepts no new ones, forwards those that it has while the members still take them, and
 * reports the rest. Runs on the replica thread unless stated otherwise.
 */
public final class RemovedMemberPoolDrainer {
  private static final long TICK_NANOS = 1_000_000_000L;
  private static final TransactionForward ANNOUNCEMENT =
      new TransactionForward(Payload.of(List.of()).encoded(), Optional.empty());

  private final NodeContext node;
  private final ReplicaLoop loop;
  private final TransactionPool pool;
  private final PeerId self;
  private final DroppedTransactionReporter dropped;

  private volatile boolean isWatching;

  /** This node's removal from the committee, if any, as {@link #update} last saw it. */
  private volatile Optional<Removal> known = Optional.empty();

  /** Creates the handover. Must be called before the node accepts transactions. */
  public RemovedMemberPoolDrainer(
      NodeContext node,
      ReplicaLoop loop,
      TransactionPool pool,
      DroppedTransactionReporter dropped) {
    this.node = node;
    this.loop = loop;
    this.pool = pool;
    this.self = node.components().self().toPeerId();
    this.dropped = dropped;
    node.epochs().onEnd(this::onEnd);
    node.net().members().follow(_ -> onMembers());
  }

  /**
   * Rechecks this node's removal when the member peers change. A pending change that adds a removed
   * key again may be withdrawn, after the node has accepted more transactions.
   */
  private void onMembers() {
    if (known.isPresent() || removal().isPresent()) {
      loop.execute(this::update);
    }
  }

  private void onEnd(EpochEnd end) {
    if (removal().filter(removal -> removal.epoch().equals(end.epoch())).isPresent()) {

      loop.execute(this::update);
    }
  }

  /**
   * Returns the readiness with this node's removal from the committee, if it has been removed and
   * is either ready or not connected. Any thread.
   */
  public NodeReadiness explain(NodeReadiness readiness) {
    String removal = describeRemoval().orElse(null);
    if (removal != null && readiness.isReady()) {
      return NodeReadiness.of(
          NodeReadiness.Reason.REMOVED,
          removal + ", so it accepts no transactions; send its clients to a member");
    }
    return removal != null && readiness.reason() == NodeReadiness.Reason.NOT_CONNECTED
        ? NodeReadiness.of(
            readiness.reason(),
            removal + ", so the members may no longer admit it; " + readiness.detail())
        : readiness;
  }

  private Optional<String> describeRemoval() {
    return removal().map(removal -> "this node's key " + removal);
  }

  private Optional<Removal> removal() {
    return node.net().submitterPolicy().removal(self);
  }

  /**
   * Fails unless this node may accept a transaction. A retry of one that it holds or has seen
   * decided is still answered. Any thread.
   *
   * @param isBacklog whether this node accepted it before a restart
   */
  public void accept(Transaction transaction, boolean isBacklog) {
    Removal removal = removal().orElse(null);
    if (removal == null) {
      Optional<String> problem = node.net().submitterPolicy().problemOf(self);
      if (problem.isPresent() && !isBacklog && !pool.isOwnOrDecided(transaction.hash())) {
        throw new NotAdmittedException(
            "this observer accepts no transactions: %s; submit them to a member"
                .formatted(problem.get()));
      }

    } else if (isBacklog && !removal.isOverAt(node.scheduling().wallMillis())) {

      if (!isWatching) {
        loop.execute(this::watch);
      }
    } else if (!pool.isOwnOrDecided(transaction.hash())) {
      throw new NodeRemovedException(
          "this node's key "
              + removal
              + ", so it accepts no transactions; submit them to a member");
    }
  }

  /**
   * Forwards transactions to a peer, unless this node has been removed from the committee so long
   * ago that the members no longer accept them.
   */
  public void forward(PeerId to, TransactionForward transactions) {
    Optional<Removal> removal = removal();
    if (removal.isPresent()) {
      if (!mayHandOver(removal.get())) {
        return;
      }
      node.net().outbound().send(to, ANNOUNCEMENT);
    }
    node.net().outbound().send(to, transactions);
  }

  private boolean mayHandOver(Removal removal) {
    return !removal.isOverAt(node.scheduling().wallMillis());
  }

  /**
   * Checks whether this node's key has been removed from the committee, and if so logs that and
   * starts handing its pending transactions to the members. Called when the replica has started,
   * and whenever the key may have been removed or added again.
   */
  public void update() {
    Optional<Removal> now = removal();
    if (now.equals(known)) {
      return;
    }
    known = now;
    describeRemoval()
        .ifPresent(what -> {
          node.reporter().info(what + "; it accepts no more transactions");
          watch();
        });
  }

  private void watch() {
    if (!isWatching) {
      isWatching = true;
      loop.after(TICK_NANOS, this::check);
    }
  }

  private void check() {
    isWatching = false;
    Removal removal = removal().orElse(null);
    if (removal == null) {
      return; // The key has been named again.
    }
    if (mayHandOver(removal)) {
      watch();
      return;
    }
    List<Hash> left = pool.ownHashes();
    if (!left.isEmpty()) {
      node.reporter()
          .trouble(
              ("cannot hand over %d accepted transactions, because this node's key %s. Clients must"
                      + " resubmit them to a member. For a sequencer, see"
                      + " doc/network/members.md#transactions-of-a-removed-member")
                  .formatted(left.size(), removal));
    }
    var lost =
        new NodeRemovedException(
            "this node's key %s, and the transaction was not handed over in time; submit it to a member"
                .formatted(removal));
    dropped.fail(left, lost, "transactions that were not handed over");
  }
}
