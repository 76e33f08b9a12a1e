package io.hotshot4j.sim.trace;

import io.hotshot4j.sim.kit.FakeCrypto;

/** A digest of all events in order. Two runs of the same seed must produce the same digest. */
public final class TraceHash {
  private long first = 0x9E3779B97F4A7C15L;
  private long second = 0xC2B2AE3D27D4EB4FL;

  public void add(long value) {
    first = FakeCrypto.mix(first ^ value);
    second = FakeCrypto.mix(second + Long.rotateLeft(value, 32) + first);
  }

  @Override
  public String toString() {
    return String.format("%016x%016x", first, second);
  }
}
