package io.hotshot4j.runtime.internal.event;

import io.hotshot4j.api.StepListener;
import io.hotshot4j.api.StepListener.Step;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.support.internal.warmup.WarmUpThreadDetector;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import jdk.jfr.FlightRecorder;

/** Times a node's steps while a listener or a flight recording wants them. Any thread. */
public final class StepTimer {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(StepTimer.class);
  private static final long SAMPLE_NANOS = 1_000_000;
  private static final boolean HAS_JFR =
      ModuleLayer.boot()
          .findModule("jdk.jfr")
          .filter(StepTimer.class.getModule()::canRead)
          .isPresent();

  /**
   * Whether this timer may emit JFR events. False without JFR, and for the temporary nodes of a
   * warm-up, whose events would hide those of the real node.
   */
  private final boolean mayRecord = HAS_JFR && !WarmUpThreadDetector.isCurrent();

  private final String node;
  private final LongSupplier nanoTime;
  private final List<StepListener> listeners = new CopyOnWriteArrayList<>();
  private final LocalDelayTracker delays;
  private volatile long sampledMillis = -1;

  /** A step in progress. */
  public interface Span {
    /** A step that is not timed. */
    Span NONE = () -> {};

    void end();

    /** Ends when the stage completes, before the actions that depend on the result. */
    default <T> CompletionStage<T> until(CompletionStage<T> stage) {
      return equals(NONE) ? stage : stage.whenComplete((_, _) -> end());
    }
  }

  public StepTimer(String node, LongSupplier nanoTime) {
    this.node = node;
    this.nanoTime = nanoTime;
    this.delays = new LocalDelayTracker(nanoTime);
  }

  public LocalDelayTracker delays() {
    return delays;
  }

  /**
   * Starts timing a disk sync or a signature. The duration also goes to {@link #delays}, which
   * detects that this member is slow.
   */
  public Span beginDelay(Step step) {
    Span delay = delays.begin(step);
    Span span = begin(step);
    return () -> {
      delay.end();
      span.end();
    };
  }

  public void add(StepListener listener) {
    listeners.add(Objects.requireNonNull(listener, "listener"));
  }

  public Span begin(Step step) {
    // Check for a recorder first, to avoid the cost of loading the event class without one.
    boolean isRecorded = mayRecord && FlightRecorder.isInitialized() && StepJfrEvent.isWanted();
    if (!isRecorded && listeners.isEmpty()) {
      return Span.NONE;
    }
    long began = nanoTime.getAsLong();
    if (step == Step.TRANSACTION) {
      if (began / SAMPLE_NANOS == sampledMillis) {
        return Span.NONE;
      }
      sampledMillis = began / SAMPLE_NANOS;
    }
    Span event = isRecorded ? StepJfrEvent.start(node, step) : Span.NONE;
    return () -> {
      long nanos = nanoTime.getAsLong() - began;
      event.end();
      tell(listener -> listener.onStep(step, nanos));
    };
  }

  public void onVote(PublicKey member, View view) {
    if (mayRecord && FlightRecorder.isInitialized()) {
      VoteJfrEvent.record(node, member, view);
    }
    tell(listener -> listener.onVote(member));
  }

  public void onSkipped(Hash transaction) {
    tell(listener -> listener.onSkipped(transaction));
  }

  public void onStoodBack(Step cause) {
    tell(listener -> listener.onStoodBack(cause));
  }

  private void tell(Consumer<StepListener> call) {
    for (StepListener listener : listeners) {
      try {
        call.accept(listener);
      } catch (Exception | StackOverflowError | LinkageError | AssertionError e) {
        // Failure policy: a measurement must not stop the node.
        if (listeners.remove(listener)) {
          LOG.get()
              .warn(
                  "A step listener has failed and is removed. The node continues; fix the"
                      + " listener",
                  e);
        }
      }
    }
  }
}
