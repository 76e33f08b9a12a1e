package io.hotshot4j.state.internal.front;

import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.state.internal.app.StateAdviceNames;
import io.hotshot4j.state.internal.exec.ExecutionVersions;
import io.hotshot4j.state.internal.exec.MemberUpgradeOrSkipConsent;
import io.hotshot4j.state.internal.wire.SignedRequest;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Submits and renews this member's declarations (readiness, approval of an upgrade, consent to
 * failing an L1 message) until they take effect, and requests the blocks that carry out the result.
 */
public final class MemberDeclarationSubmitter {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(MemberDeclarationSubmitter.class);

  private final FrontendContext<?> node;
  private final RequestSubmitter<?> tracker;

  /**
   * The expiry with which each declaration was last submitted, by the request sequence number that
   * encodes the declaration.
   */
  private final Map<Long, Long> submitted = new TreeMap<>();

  /** The version of the machine that the operator has approved, or 0. */
  private volatile int approved;

  MemberDeclarationSubmitter(FrontendContext<?> node, RequestSubmitter<?> tracker) {
    this.node = node;
    this.tracker = tracker;
  }

  /**
   * Records the operator's approval of the upgrade to this state machine version, unless the
   * network has already upgraded. Thread-safe.
   */
  void approve(int machineVersion) {
    if (machineVersion < 1) {
      throw new IllegalArgumentException("the version must be at least 1, not " + machineVersion);
    }
    ExecutionVersions current = node.application().regime();
    if (machineVersion < current.next().machineVersion()) {
      return;
    }
    requireMember("approve an upgrade");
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
    approved = machineVersion;
  }

  /** Approves the switch to a version of the state rules, unless it has been made. Any thread. */
  public void approveRules(int rules) {
    if (rules < 2 || rules > GenesisRulesAndMachineVersion.NEWEST) {
      throw new IllegalArgumentException(
          "this release can switch to state rules 2 to %s, not %s"
              .formatted(GenesisRulesAndMachineVersion.NEWEST, rules));
    }
    if (rules == 2) {
      approve(1);
    } else if (rules > node.application().regime().rules()) {
      requireMember("approve state rules");
      node.application().switches().approve(rules);
    }
  }

  /** Consents to failing a message from L1, unless it has been delivered. Any thread. */
  public void failMessage(long index) {
    if (index < 0) {
      throw new IllegalArgumentException("the index must be 0 or more, not " + index);
    }
    requireMember("fail a message");
    if (!node.application().regime().hasThirdRules()) {
      throw new IllegalStateException(
          ("failing a message needs state rules version 3; call %s on the members, and wait until"
                  + " summary().rules() or /v0/info shows the switch")
              .formatted(StateAdviceNames.APPROVE_RULES.with(3)));
    }
    node.application().l1().consentToFail(index, members());
  }

  void inherit(MemberDeclarationSubmitter previous) {
    approved = previous.approved;
    node.application().switches().approve(previous.node.application().switches().approvedRules());
    node.application().l1().inherit(previous.node.application().l1());
  }

  private void requireMember(String action) {
    if (!isMember()) {
      throw new IllegalStateException(
          "only a member can " + action + ", and this node is an observer");
    }
  }

  private Committee members() {
    return node.engine().epochStatus().membership().committee();
  }

  private boolean isMember() {
    return members().indexOf(node.signer().publicKey()).isPresent();
  }

  void renew() {
    ExecutionVersions current = node.application().regime();
    if (current.isMigrating()) {
      node.engine().requestBlock();
      return;
    }
    Map<Long, String> pending = pending(current);
    submitted.keySet().retainAll(pending.keySet());
    pending.forEach(this::declare);
    if (node.application().switches().isDue() || node.application().l1().isFreed(this::members)) {
      node.engine().requestBlock();
    }
  }

  /**
   * Returns the sequence numbers of the declarations to submit, each with a description for the log
   * of what it waits for.
   */
  private Map<Long, String> pending(ExecutionVersions current) {
    Map<Long, String> all = new LinkedHashMap<>();
    if (current.rules() > 1 && node.application().implementsNext(current)) {
      all.put(
          MemberUpgradeOrSkipConsent.READY.sequence(current),
          "all members to be ready to switch to " + current.next());
    }
    if (current.next().machineVersion() == approved) {
      all.put(
          MemberUpgradeOrSkipConsent.APPROVED.sequence(current),
          "a quorum to approve to switch to " + current.next());
    }
    int rules = node.application().switches().approvedRules();
    if (rules > current.rules()) {
      all.put(
          MemberUpgradeOrSkipConsent.ofRules(rules), "a quorum to approve state rules " + rules);
    }
    for (long index : node.application().l1().openConsents()) {
      all.put(MemberUpgradeOrSkipConsent.ofSkip(index), "a quorum to fail L1 message " + index);
    }
    return all;
  }

  private void declare(long sequence, String awaited) {
    long expiry = MemberUpgradeOrSkipConsent.expiry(node.now());
    Long last = submitted.get(sequence);
    if (last != null && last == expiry || node.application().switches().mustWait() || !isMember()) {
      return;
    }
    if (last == null) {
      LOG.get().info("this member waits for {}", awaited);
    }
    submitted.put(sequence, expiry);
    CompletableFuture.completedStage(node.genesis().domain())
        .thenCompose(
            domain -> SignedRequest.sign(domain, node.signer(), sequence, expiry, List.of()))
        .thenCompose(tracker::submitBarrier)
        .whenCompleteAsync(
            (result, failure) -> {
              if (failure != null || result == SubmitResult.POOL_FULL) {
                submitted.replace(sequence, expiry, 0L);
              }
            },
            node.scheduler()::execute);
  }
}
