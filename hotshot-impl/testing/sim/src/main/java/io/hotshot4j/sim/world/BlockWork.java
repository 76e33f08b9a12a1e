package io.hotshot4j.sim.world;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.Limits;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.sim.mutant.Mutant;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Builds and validates blocks for a running node. */
final class BlockWork {
  private final World world;
  private final SimApplication application;
  private final SimPool pool;
  private final Handover handover;
  private final LongSupplier wallMillis;

  BlockWork(
      World world,
      SimApplication application,
      SimPool pool,
      Handover handover,
      LongSupplier wallMillis) {
    this.world = world;
    this.application = application;
    this.pool = pool;
    this.handover = handover;
    this.wallMillis = wallMillis;
  }

  /** Builds a block, which ends the epoch if a change is due and its members are ready. */
  Input.Built build(Effect.Build effect, PayloadCache payloads, Block decided) {
    Block parent = effect.parent();
    Hash state =
        application
            .state(parent.commitment())
            .orElseThrow(() -> new Violation("I-2 application", "a block is built on the unknown"));
    Optional<NextEpoch> end =
        world
            .due(handover.membership(), parent.height().next())
            .filter(next -> isReady(next, effect.view()));
    boolean mustBeEmpty = end.isPresent() && handover.membership().hasSettlementTree(); // W1
    BlockLimits limits = handover.membership().limits();
    Payload payload =
        mustBeEmpty
            ? Payload.EMPTY
            : pool.forBlockOn(
                parent,
                decided.commitment(),
                limits.maxTransactions(),
                limits.maxBlockBytes() - end.map(NextEpoch::encodedLength).orElse(0));
    Hash vid = payloads.disperse(payload);
    long timestamp = Math.max(parent.header().timestampMillis(), wallMillis.getAsLong());
    BlockHeader header =
        SimApplication.header(payload, vid, SimApplication.execute(state, payload), timestamp);
    return new Input.Built(
        effect.view(), parent.commitment(), end.map(header::ending).orElse(header));
  }

  Input.Validated validate(Effect.Validate effect, PayloadCache payloads) {
    Block block = effect.block();
    Violation.unless(
        !block.header().isClosing(),
        "I-2 application",
        () -> "the application is asked about the closing block " + block);
    BlockHeader header = block.header();
    boolean valid =
        (header.payloadLength() > 0 || SimApplication.matches(header, Payload.EMPTY))
            && (world.dispersed()
                ? application.validate(block)
                : application.validate(block, payloads.payload(block)));
    boolean tooEarly =
        effect.checkClock()
            && block.header().timestampMillis() > wallMillis.getAsLong() + Limits.CLOCK_DRIFT_MILLIS
            && application.isLaterThanParent(block);
    return new Input.Validated(
        block.commitment(), valid && !tooEarly && allows(block, effect.checkClock()));
  }

  /** Checks the committee that a block declares and, before a vote, that it is ready (V7). */
  private boolean allows(Block block, boolean aboutToVote) {
    Optional<NextEpoch> declared = block.header().end();
    return declared.isEmpty()
        || world.config.mutant() == Mutant.COMMITTEE_UNCHECKED
        || isLeftToTheReplica(declared.get())
        || isNamed(block, declared.get())
            && (!aboutToVote || isReady(declared.get(), block.view()));
  }

  /**
   * Impossible limits pass here, because this stand-in must not hide a gap in the replica's rule.
   */
  private boolean isLeftToTheReplica(NextEpoch declared) {
    return declared
        .raisedLimits()
        .filter(limits -> !world.checkers.limits.isPossible(handover.membership().epoch(), limits))
        .isPresent();
  }

  private boolean isNamed(Block block, NextEpoch declared) {
    NextEpoch checked =
        world.config.mutant() == Mutant.RAISE_UNCHECKED ? declared.withoutRaise() : declared;
    return world.isNamed(handover.membership(), block.height(), checked);
  }

  /**
   * Stands in for the members' statements that they are ready. It asks only what the proof needs:
   * the named members that never fail, which are a quorum, have begun this epoch and have a record
   * whose floor is passed. They may be offline or far behind.
   */
  private boolean isReady(NextEpoch next, View view) {
    return world.config.mutant() == Mutant.READINESS_UNCHECKED
        || world.nodes(next.committee()).stream()
            .filter(
                each -> !world.byzantine.get(each.index) && !world.scenario.doomed.get(each.index))
            .allMatch(each ->
                each.epoch.compareTo(handover.membership().epoch()) >= 0
                    && !each.disk.isRecordLost()
                    && view.isAfter(each.disk.durableRecord().floor()));
  }
}
