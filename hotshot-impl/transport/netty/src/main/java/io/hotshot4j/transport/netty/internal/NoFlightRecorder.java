package io.hotshot4j.transport.netty.internal;

/**
 * Replaces {@code jdk.jfr.FlightRecorder} in the relocated Netty. Otherwise Netty registers a
 * listener with the JVM's recorder, which keeps the class loader after the library is closed.
 */
public final class NoFlightRecorder {
  private NoFlightRecorder() {}

  /** Returns false, so that Netty makes no other call to the recorder. */
  public static boolean isAvailable() {
    return false;
  }
}
