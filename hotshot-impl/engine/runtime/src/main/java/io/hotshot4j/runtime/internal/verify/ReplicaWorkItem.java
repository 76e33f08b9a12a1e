package io.hotshot4j.runtime.internal.verify;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.core.Input;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Work for the replica thread that results from a received frame or a built block: an input for the
 * replica, or a task to run.
 */
public final class ReplicaWorkItem {
  private final @Nullable Input input;
  private final Supplier<List<Input>> keep;

  /** The epoch for which the input was verified, or null if it is valid in any epoch. */
  private @Nullable Epoch epoch;

  /**
   * An input for the replica.
   *
   * @param keep puts payloads or shares that came with it into memory, and returns the inputs that
   *     the replica must get first. Run on the replica thread, right before the replica processes
   *     {@code input}
   */
  public ReplicaWorkItem(@Nullable Input input, Supplier<List<Input>> keep) {
    this.input = input;
    this.keep = keep;
  }

  /** Creates an input that comes with no payloads or shares to store. */
  public ReplicaWorkItem(Input input) {
    this(input, List::of);
  }

  /** Returns work for the replica thread that stays in order with the sender's other frames. */
  static ReplicaWorkItem task(Runnable task) {
    return new ReplicaWorkItem(
        null,
        () -> {
          task.run();
          return List.of();
        });
  }

  /**
   * Restricts this work item to the replica of the epoch for which it was verified, and returns it.
   */
  ReplicaWorkItem onlyIn(Epoch checked) {
    epoch = checked;
    return this;
  }

  /** Returns whether the replica of this epoch may use it. */
  public boolean isFor(Epoch current) {
    return epoch == null || epoch.equals(current);
  }

  /**
   * Returns whether this is a task: there is no input for the replica, only the {@link #keep}
   * action to run.
   */
  public boolean isTask() {
    return input == null;
  }

  /** Returns the replica's input. A task has none. */
  public Input input() {
    return Objects.requireNonNull(input);
  }

  /** Returns the action that must run before the input. */
  public Supplier<List<Input>> keep() {
    return keep;
  }
}
