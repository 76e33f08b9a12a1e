package io.hotshot4j.transport.tcp.internal.mesh;

import java.util.concurrent.atomic.LongAdder;

/** Totals since the mesh was opened. Any thread. */
public final class Counters {
  public final LongAdder sentBytes = new LongAdder();
  public final LongAdder receivedBytes = new LongAdder();
  public final LongAdder droppedFrames = new LongAdder();
  public final LongAdder refusedConnections = new LongAdder();
}
