package io.hotshot4j.program.internal.recovery;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import io.hotshot4j.light.Checkpoint;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node's report of its own state, from which the {@code recover} command chooses the next step.
 * Blocks are written as {@code HEIGHT:LEAF}, their height and hash. The constructors check each
 * value that may become part of a shell command.
 *
 * @param members the members of the latest epoch that the node knows
 * @param checkpoint the last block of the epoch before that
 * @param decided the last decided block
 * @param highQcView the highest certified view, or that of a stopped node's last block
 * @param externalState null if the node is stopped
 * @param asked the block at the requested height, if the node has it
 * @param plan the recovery options with which the node was started, if any
 * @param detail the node's explanation of why it is ready or not
 */
public record NodeReport(
    String genesis,
    String key,
    @JsonFormat(shape = JsonFormat.Shape.STRING) long epoch,
    List<Seat> members,
    @Nullable String checkpoint,
    String decided,
    @JsonFormat(shape = JsonFormat.Shape.STRING) long highQcView,
    @Nullable ExternalState externalState,
    @Nullable String asked,
    Safety safety,
    State state,
    @Nullable Plan plan,
    String detail) {

  /**
   * The gap in views that indicates a forced rejoin or a recovery from backups. Nothing else skips
   * this many.
   */
  private static final long JUMP = 1_000_000;

  /** An upper estimate of the views per block, if a third of the views have offline leaders. */
  private static final long VIEWS_PER_BLOCK = 4;

  public NodeReport {
    Objects.requireNonNull(genesis);
    Objects.requireNonNull(safety);
    Objects.requireNonNull(state);
    requireKey(key);
    members = List.copyOf(members);
    committee(members);
    Checkpoint.parse(decided);
    Stream.of(checkpoint, asked).filter(Objects::nonNull).forEach(Checkpoint::parse);
    detail = detail.replaceAll("\\p{Cc}", " ");
  }

  /**
   * The state of a member's safety record: its durable record of what it has signed, which keeps it
   * from voting twice.
   */
  public enum Safety {
    INTACT,
    /**
     * The member is rejoining, and waits for the network to pass the view up to which it must not
     * sign. In a recovery it may still count as having kept its record.
     */
    WAITING,
    LOST;

    static Safety below(View floor, View decided) {
      return floor.value() - decided.value() > JUMP ? LOST : WAITING;
    }
  }

  /**
   * A node's readiness. {@code HELD} means that it signs nothing after a recovery until its chain
   * contains L1's latest state.
   */
  public enum State {
    READY,
    HELD,
    NOT_READY
  }

  /** A committee member's public key, in hex, and its stake. */
  public record Seat(String key, @JsonFormat(shape = JsonFormat.Shape.STRING) long stake) {
    public Seat {
      requireKey(key);
    }
  }

  /**
   * The options with which all members restart to recover a chain together.
   *
   * @param fromBackups whether the recovery gives up all later blocks
   * @param block the block to continue from, as {@code HEIGHT:LEAF}
   * @param absent the keys of the members that take no part
   */
  public record Plan(boolean fromBackups, String block, List<String> absent) {
    public Plan {
      Checkpoint.parse(block);
      absent.forEach(NodeReport::requireKey);
      absent = absent.stream().distinct().sorted().toList();
    }
  }

  static NodeReport of(
      PublicKey key,
      Membership latest,
      Checkpoint decided,
      View highQcView,
      @Nullable ExternalState externalState,
      @Nullable String asked,
      Safety safety,
      State state,
      @Nullable Plan plan,
      String detail) {
    return new NodeReport(
        latest.genesis().hash().toString(),
        key.toString(),
        latest.epoch().value(),
        latest.committee().members().stream()
            .map(it -> new Seat(it.key().toString(), it.stake()))
            .toList(),
        latest.epoch().equals(Epoch.FIRST) ? null : name(latest.root()).toString(),
        decided.toString(),
        highQcView.value(),
        externalState,
        asked,
        safety,
        state,
        plan,
        detail);
  }

  static Checkpoint name(Block block) {
    return new Checkpoint(block.height(), block.commitment());
  }

  private static void requireKey(String key) {
    if (!key.matches("(0x)?[0-9a-f]{64}")) {
      throw new IllegalArgumentException("a key must have 64 hex digits");
    }
  }

  static Committee committee(List<Seat> seats) {
    return Committee.of(
        seats.stream().map(it -> new Member(PublicKey.parse(it.key()), it.stake())).toList());
  }

  long height() {
    return Checkpoint.parse(decided).height().value();
  }

  /** Returns whether the node is ready, or at least able to vote. */
  boolean isActive() {
    return state == State.READY || (safety == Safety.INTACT && state != State.HELD);
  }

  /**
   * Returns whether this node's highest certified view is so far ahead of the other's that it must
   * have been through a forced rejoin or a recovery from backups which the other has missed.
   */
  boolean hasJumpedFrom(NodeReport other) {
    long blocks = Math.max(0, height() - other.height());
    return other.highQcView > 0 && highQcView - other.highQcView > JUMP + VIEWS_PER_BLOCK * blocks;
  }

  /** Returns whether this node has a different block at the other node's last decided height. */
  boolean contradicts(NodeReport other) {
    return Stream.of(decided, asked)
        .anyMatch(
            it -> it != null && it.startsWith(other.height() + ":") && !it.equals(other.decided));
  }
}
