package io.hotshot4j.engine;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.ProposerSchedule;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import io.hotshot4j.support.internal.json.JsonException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Has the execution client start to build this member's next block before it is due, if the client
 * needs more than the configured build time, so that the extra time does not delay the block. Used
 * on the {@link Worker} thread.
 */
final class HeadStart {
  /** A block that the execution client has begun to build early; {@code id} is its payload ID. */
  record Build(
      BlockRules.Place place,
      Attributes attributes,
      List<Withdrawal> withdrawals,
      Bytes id,
      long beganMillis) {}

  private final Parts parts;
  private final BuildTime buildTime;
  private final InstantSource clock;

  /** This member's key; null until its first build reveals it. */
  private @Nullable PublicKey own;

  /** The latest accepted block, if this member leads the next view and has not built on it yet. */
  private @Nullable Block before;

  private @Nullable Proposer leader;
  private Optional<Build> begun = Optional.empty();
  private boolean skipsNext;

  HeadStart(Parts parts, BuildTime buildTime, InstantSource clock) {
    this.parts = parts;
    this.buildTime = buildTime;
    this.clock = clock;
  }

  void onAccepted(Block block, ProposerSchedule proposers) {
    Proposer next = proposers.leader(block.leaf().epoch(), block.view().next());
    leader = next;
    before = next.key().equals(own) && block.header().end().isEmpty() ? block : null;
    consider();
  }

  /**
   * Schedules an early build of the next block, if this member leads the next view, the parent is
   * decided, and the execution client needs more than the configured build time.
   */
  void consider() {
    Block block = before;
    if (block == null || leader == null || skipsNext || !buildTime.isRaised()) {
      return;
    }
    View view = block.view().next();
    Optional<Tip> parent =
        parts
            .follower()
            .tip()
            .filter(tip -> tip.id().hash().equals(block.header().stateCommitment()))
            .filter(tip -> !parts.pace().passes(tip, view));
    long due = parent.map(parts.pace()::due).orElse(0L);
    long left = due - clock.millis();
    if (left > 0) {
      var place = new BlockRules.Place(block.leaf().epoch(), view, leader, block.commitment(), due);
      var _ =
          parts
              .worker()
              .after(Duration.ofMillis(left).minus(buildTime.current()))
              .thenCompose(_ -> parts.worker().call(() -> begin(block, parent.get(), place)));
    }
  }

  private boolean begin(Block block, Tip parent, BlockRules.Place place) throws JsonException {
    if (!block.equals(before)) {
      return false;
    }
    before = null;
    BlockRules rules = parts.rules();
    Attributes attributes =
        rules.fees().own(parent, place, rules.timestamp(parent, place, Long.MAX_VALUE));
    Positions positions = parts.positions();
    List<Withdrawal> withdrawals =
        Withdrawal.of(positions.entry(positions.decided(), place.epoch(), false));
    Bytes id = parts.client().startBuilding(parent.id(), attributes, withdrawals);
    begun = Optional.of(new Build(place, attributes, withdrawals, id, clock.millis()));
    return true;
  }

  /** Skips the head start once, so that the next build begins only when its block is due. */
  void skipNext() {
    skipsNext = true;
  }

  /**
   * Returns and forgets the build that was started early, if it has the view, parent and block
   * period slot of {@code place}, and its timestamp is not too old.
   */
  Optional<Build> take(BlockRules.Place place) {
    Optional<Build> last = begun;
    own = place.proposer().key();
    skipsNext = false;
    before = null;
    begun = Optional.empty();
    SlotSchedule pace = parts.pace();
    return last.filter(build -> build.place().view().equals(place.view()))
        .filter(build -> !BlockRules.isBackdated(build.attributes().timestamp(), place))
        .filter(build -> build.place().parentLeaf().equals(place.parentLeaf()))
        .filter(build ->
            pace.nextSlot(build.place().timestampMillis())
                == pace.nextSlot(place.timestampMillis()));
  }
}
