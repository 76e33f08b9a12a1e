package io.hotshot4j.runtimesim.node;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.View;
import io.hotshot4j.runtimesim.kit.Fault;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.sim.kit.Dice;
import java.io.IOException;
import java.util.concurrent.CompletionStage;

/** A storage that breaks its contract now and then: it throws. */
final class FaultyStorage extends ForwardingStorage {
  /** A node stops taking messages at 128 statements; a view has two, a block and a decision. */
  private static final int MAX_WAITING = 3 * 128;

  private final Universe universe;
  private final Dice dice;
  private final Ends ends;
  private boolean failed;
  private int waiting;

  /** Sees the ends of epochs that the node stores. */
  interface Ends {
    void beforeKept(Bytes end);

    void afterKept(Bytes end);
  }

  FaultyStorage(Universe universe, Dice dice, ConsensusStorage storage, Ends ends) {
    super(storage);
    this.ends = ends;
    this.universe = universe;
    this.dice = dice;
  }

  boolean hasFailed() {
    return failed;
  }

  private void mayThrow() {
    mayThrow(0.002);
  }

  private void mayThrow(double highest) {
    if (universe.faults.strikes(Fault.STORAGE_THROWS, highest, dice)) {
      failed = true;
      throw new IllegalStateException("injected: the storage throws");
    }
  }

  @Override
  public RecoveredState recover() throws IOException {
    mayThrow();
    return super.recover();
  }

  @Override
  public CompletionStage<Void> append(WriteBatch batch, Durability durability) {
    mayThrow();
    waiting++;
    if (waiting > MAX_WAITING) {
      universe.found("bounds", waiting + " batches are waiting for the disk", null);
    }
    return super.append(batch, durability).whenComplete((_, _) -> waiting--);
  }

  @Override
  public CompletionStage<Void> beginAnew(WriteBatch batch) {
    mayThrow();
    return super.beginAnew(batch);
  }

  @Override
  public void keepEnd(Bytes end) throws IOException {
    ends.beforeKept(end);
    mayThrow(0.1);
    super.keepEnd(end);
    ends.afterKept(end);
  }

  @Override
  public void prune(View view, BlockHeight height) {
    mayThrow();
    super.prune(view, height);
  }
}
