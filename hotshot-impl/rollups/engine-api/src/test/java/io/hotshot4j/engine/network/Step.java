package io.hotshot4j.engine.network;

import io.hotshot4j.engine.scripted.Call;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/** A call of a member, identified by the sequence of calls that ends with it. */
enum Step {
  START_BUILD("build"),
  GET_PAYLOAD("getPayload"),
  NEW_PAYLOAD("newPayload"),
  DECIDE("newPayload choose"),
  SYNC_CAPABILITIES("exchangeCapabilities"),
  SYNC_GENESIS("exchangeCapabilities getBlockByNumber"),
  SYNC_LATEST("latest"),
  SYNC_FINALIZED("finalized"),
  SYNC_SAFE("safe"),
  SYNC_CONFIRM("safe choose"),
  SYNC_COMPARE("safe choose getBlockByNumber"),
  SYNC_RESEND("safe newPayload"),
  SYNC_ADVANCE("safe newPayload choose");

  private final String calls;

  Step(String calls) {
    this.calls = calls;
  }

  boolean isSynchronization() {
    return name().startsWith("SYNC_");
  }

  /** Returns a predicate that is given all calls in order, and is true once: at this step. */
  Predicate<Call> detector() {
    Deque<String> awaited = new ArrayDeque<>(List.of(calls.split(" ")));
    return call -> {
      synchronized (awaited) {
        if (awaited.isEmpty() || !matches(awaited.getFirst(), call)) {
          return false;
        }
        awaited.removeFirst();
        return awaited.isEmpty();
      }
    };
  }

  private static boolean matches(String name, Call call) {
    return switch (name) {
      case "build" -> call.startsBuild();
      case "choose" -> call.setsHead();
      case "latest", "finalized", "safe" -> call.params().path(0).asString("").equals(name);
      default -> call.is(name);
    };
  }
}
