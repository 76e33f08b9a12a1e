package io.hotshot4j.sim.world;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.sim.disk.SimDisk;
import io.hotshot4j.transport.PeerId;
import org.jspecify.annotations.Nullable;

/** The parts of a node that survive restarts: its network index, its key and its disk. */
public final class SimNode {
  public final int index;
  public final PublicKey key;
  public final PeerId peer;
  public final SimDisk disk;
  private @Nullable Incarnation running;
  private long wallOffsetMillis;

  /** The epoch of the latest replica, whose root is durable here unless the disk has failed. */
  Epoch epoch = Epoch.FIRST;

  public SimNode(int index, PublicKey key, SimDisk disk) {
    this.index = index;
    this.key = key;
    this.peer = key.toPeerId();
    this.disk = disk;
  }

  /** Returns the running instance, or null while the node is down. */
  public @Nullable Incarnation running() {
    return running;
  }

  /** Sets the offset of the node's wall clock. */
  public void setWallClock(long offsetMillis) {
    wallOffsetMillis = offsetMillis;
  }

  /** How far the wall clock is off. */
  long wallOffsetMillis() {
    return wallOffsetMillis;
  }

  public boolean isUp() {
    return running != null;
  }

  public void runs(@Nullable Incarnation incarnation) {
    running = incarnation;
  }
}
