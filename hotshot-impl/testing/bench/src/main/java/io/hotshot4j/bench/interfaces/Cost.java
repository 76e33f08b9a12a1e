package io.hotshot4j.bench.interfaces;

import io.hotshot4j.bench.load.OperatingSystem;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;

/** Adds up the time and the work of one row at one size. */
public final class Cost {
  private static final long PID = ProcessHandle.current().pid();

  /** By thread, because a JVM ends compiler threads that are idle. */
  private final Map<Long, Double> compilers = new HashMap<>();

  /** The CPU time for which an operation is repeated. */
  final double wantedSeconds;

  private double cpuSeconds;
  private double elapsedSeconds;
  private long units;
  private long bytes;

  Cost(double wantedSeconds) {
    this.wantedSeconds = wantedSeconds;
  }

  /** Adds an operation's elapsed time, and this JVM's CPU time without that of its compilers. */
  <T> T time(Callable<T> operation) throws Exception {
    double compiled = compilerSeconds();
    double cpu = OperatingSystem.cpuSeconds(PID);
    long began = System.nanoTime();
    T result = operation.call();
    double elapsed = (System.nanoTime() - began) / 1e9;
    double used = OperatingSystem.cpuSeconds(PID) - cpu;
    addTime(used - (compilerSeconds() - compiled), elapsed);
    return result;
  }

  private double compilerSeconds() {
    compilers.putAll(OperatingSystem.compilerSeconds(PID));
    return compilers.values().stream().mapToDouble(each -> each).sum();
  }

  void addTime(double cpu, double elapsed) {
    cpuSeconds += cpu;
    elapsedSeconds += elapsed;
  }

  /** Adds units of work, and the bytes of their data. */
  void addWork(long count, long length) {
    units += count;
    bytes += length;
  }

  boolean isComplete() {
    return units > 0 && (cpuSeconds >= wantedSeconds || elapsedSeconds >= 4 * wantedSeconds);
  }

  /** Returns the CPU time of a unit. */
  public double cpuMicros() {
    return 1e6 * Math.max(0, cpuSeconds) / units;
  }

  /** Returns the elapsed time of a unit. */
  public double elapsedMicros() {
    return 1e6 * elapsedSeconds / units;
  }

  /** Returns the size of a unit's data. */
  public double bytes() {
    return (double) bytes / units;
  }
}
