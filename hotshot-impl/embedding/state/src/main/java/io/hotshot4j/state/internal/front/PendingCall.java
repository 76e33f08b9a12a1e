package io.hotshot4j.state.internal.front;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.exec.CallResult;
import io.hotshot4j.state.machine.Event;
import io.hotshot4j.state.request.Applied;
import io.hotshot4j.state.request.RequestException;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A pending transaction, with the future on which its caller waits. */
record PendingCall<R>(Transaction transaction, CallerFuture<Applied<R>> answer) {
  private record Success<R>(BlockHeight height, @Nullable R value, List<Event> emitted)
      implements Applied<R> {
    @Override
    public boolean hasResult() {
      return value != null;
    }

    @Override
    public R result() {
      if (value == null) {
        throw lacking("result");
      }
      return value;
    }

    @Override
    public List<Event> events() {
      if (value == null) {
        throw lacking("events");
      }
      return emitted;
    }

    private NoSuchElementException lacking(String what) {
      return new NoSuchElementException(
          "the transaction has taken effect at height %s, but this node lacks its %s"
              .formatted(height, what));
    }

    @Override
    public String toString() {
      return (value == null ? "applied" : value) + " at height " + height;
    }
  }

  int length() {
    return Payload.encodedLength(transaction);
  }

  /**
   * Records the outcome with which the caller's future will be completed. Does nothing if the call
   * was postponed to a later block.
   */
  void settle(BlockHeight height, CallResult<R> result) {
    if (result.status() != CallResult.Status.LATER) {
      answer.settle(() -> complete(height, result));
    }
  }

  void settle(RequestException failure) {
    answer.settle(() -> answer.completeExceptionally(failure));
  }

  private void complete(BlockHeight height, CallResult<R> result) {
    if (result.status() == CallResult.Status.DONE) {
      answer.complete(success(height, result));
    } else {
      answer.completeExceptionally(failure(height, result));
    }
  }

  static <R> Applied<R> success(BlockHeight height, CallResult<R> result) {
    return new Success<>(height, result.result(), result.events());
  }

  /** Returns the exception for a call that was refused, or has thrown. */
  static RequestException failure(BlockHeight height, CallResult<?> result) {
    boolean threw = result.status() == CallResult.Status.THREW;
    String what = threw ? "threw an exception" : "refused the transaction";
    String why = Objects.requireNonNullElse(result.reason(), "this node lacks the details");
    var failure =
        new RequestException(
            threw ? RequestException.Reason.THREW : RequestException.Reason.REFUSED,
            false,
            "the state machine " + what + " at height " + height + ": " + why);
    failure.initCause(result.thrown());
    return failure;
  }
}
