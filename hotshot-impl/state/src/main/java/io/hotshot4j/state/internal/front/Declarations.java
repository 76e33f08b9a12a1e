package io.hotshot4j.state.internal.front;

import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.state.internal.exec.Declaration;
import io.hotshot4j.state.internal.exec.Regime;
import io.hotshot4j.state.internal.wire.Envelope;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews this member's declarations while a switch is pending, and asks for the blocks of a
 * migration.
 */
final class Declarations {
  private static final Logger LOG = LoggerFactory.getLogger(Declarations.class);

  private final Setting<?> node;
  private final Flights<?> flights;

  /** The last expiry with which each sequence number was submitted. */
  private final Map<Long, Long> submitted = new TreeMap<>();

  /** The regime whose end the operator has approved. */
  private volatile @Nullable Regime approved;

  Declarations(Setting<?> node, Flights<?> flights) {
    this.node = node;
    this.flights = flights;
  }

  /** Approves the switch to a version, unless it has been made. Any thread. */
  void approve(int machineVersion) {
    if (machineVersion < 1) {
      throw new IllegalArgumentException("the version must be at least 1, not " + machineVersion);
    }
    Regime current = node.application().regime();
    if (machineVersion < current.next().machineVersion()) {
      return;
    }
    if (!isMember()) {
      throw new IllegalStateException(
          "only a member can approve an upgrade, and this node is an observer");
    }
    if (current.isMigrating() || machineVersion > current.next().machineVersion()) {
      throw new IllegalStateException(
          "cannot approve version %s yet (%s); the next switch is to version %s, after any migration"
              .formatted(machineVersion, current, current.next().machineVersion()));
    }
    if (!node.application().implementsNext(current)) {
      throw new IllegalStateException(
          "this node does not have version %s of the state machine; start it with that version"
              .formatted(machineVersion));
    }
    approved = current;
  }

  void inherit(Declarations previous) {
    approved = previous.approved;
  }

  private boolean isMember() {
    Committee members = node.engine().epochStatus().membership().committee();
    return members.indexOf(node.signer().publicKey()).isPresent();
  }

  void renew() {
    Regime current = node.application().regime();
    if (current.isMigrating()) {
      node.engine().requestBlock();
      return;
    }
    if (current.rules() > 1 && node.application().implementsNext(current)) {
      declare(Declaration.READY, current);
    }
    if (current.equals(approved)) {
      declare(Declaration.APPROVED, current);
    }
  }

  private void declare(Declaration what, Regime current) {
    long sequence = what.sequence(current);
    long expiry = Declaration.expiry(node.now());
    Long last = submitted.get(sequence);
    if (last != null && last == expiry || !isMember()) {
      return;
    }
    if (last == null) {
      LOG.info(
          "this member waits for {} to switch to {}",
          what == Declaration.READY ? "all members to be ready" : "a quorum to approve",
          current.next());
    }
    submitted.put(sequence, expiry);
    CompletableFuture.completedStage(node.genesis().domain())
        .thenCompose(domain -> Envelope.sign(domain, node.signer(), sequence, expiry, List.of()))
        .thenCompose(flights::submitBarrier)
        .whenCompleteAsync(
            (result, failure) -> {
              if (failure != null || result == SubmitResult.POOL_FULL) {
                submitted.replace(sequence, expiry, 0L);
              }
            },
            node.scheduler()::execute);
  }
}
