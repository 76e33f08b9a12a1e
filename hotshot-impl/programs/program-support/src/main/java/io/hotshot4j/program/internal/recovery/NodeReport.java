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
 * A node's own account of its state. Blocks are written as {@code HEIGHT:LEAF}. The constructors
 * check each value that may become part of a command.
 *
 * @param members those of the latest epoch that the node knows
 * @param checkpoint the last block of the epoch before that
 * @param decided the last decided block
 * @param highQcView the highest certified view, or that of a stopped node's last block; 0 from an
 *     earlier release
 * @param externalState null if the node is stopped, or runs an earlier release
 * @param asked the block at the requested height, if the node has it
 * @param plan the joint recovery with which the node was started
 * @param detail the explanation of its readiness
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

  /** The state of a safety record. */
  public enum Safety {
    INTACT,
    /** The member waits for the network to pass its signing floor. It may be a survivor. */
    WAITING,
    LOST;

    static Safety below(View floor, View decided) {
      return floor.value() - decided.value() > JUMP ? LOST : WAITING;
    }
  }

  /** The node's readiness. */
  public enum State {
    READY,
    HELD,
    NOT_READY
  }

  /** A member. */
  public record Seat(String key, @JsonFormat(shape = JsonFormat.Shape.STRING) long stake) {
    public Seat {
      requireKey(key);
    }
  }

  /** The options of a joint recovery. */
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

  /** Returns whether this node knows of a recovery that the other has missed. */
  boolean hasJumpedFrom(NodeReport other) {
    long blocks = Math.max(0, height() - other.height());
    return other.highQcView > 0 && highQcView - other.highQcView > JUMP + VIEWS_PER_BLOCK * blocks;
  }

  /** Returns whether this node has another block at the height of the other's last one. */
  boolean contradicts(NodeReport other) {
    return Stream.of(decided, asked)
        .anyMatch(
            it -> it != null && it.startsWith(other.height() + ":") && !it.equals(other.decided));
  }
}
