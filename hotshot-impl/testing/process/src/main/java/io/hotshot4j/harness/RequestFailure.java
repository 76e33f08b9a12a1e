package io.hotshot4j.harness;

import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Fails one chosen request to a provider. {@link #eachInTurn} chooses every request of an
 * operation, with every kind of failure. Put it {@link #before} an {@link Rpc} in memory, or set it
 * on a {@link ProxyProvider}.
 */
public final class RequestFailure implements ProxyProvider.Fault {
  /** What happens to the request. */
  public enum Kind {
    /** It is refused before it arrives. */
    REFUSED,
    /** It is executed, and the answer is lost. */
    LOST,
    /** It and all later requests are refused. */
    OUTAGE,
    /** Its answer is lost, and all later requests are refused. */
    LOST_THEN_OUTAGE;

    /** Returns whether the provider stays down. */
    public boolean lasts() {
      return this == OUTAGE || this == LOST_THEN_OUTAGE;
    }
  }

  /** Runs an operation from its start, and checks the outcome. */
  public interface Scenario {
    /** The last run of each kind ends before the chosen request, and so has no failure. */
    void run(RequestFailure failure) throws Exception;
  }

  private final Kind kind;
  private final int chosen;
  private int requests;
  private String method = "not reached";
  private boolean hasEnded;

  /** Fails the request with this number, counted from 1. */
  public RequestFailure(Kind kind, int chosen) {
    this.kind = kind;
    this.chosen = chosen;
  }

  /** Runs a scenario for each request and each of these kinds, or all kinds if none is given. */
  public static void eachInTurn(Scenario scenario, Kind... kinds) {
    for (Kind kind : kinds.length == 0 ? Kind.values() : kinds) {
      int chosen = 1;
      while (new RequestFailure(kind, chosen).occursIn(scenario)) {
        chosen++;
      }
      if (chosen == 1) {
        throw new AssertionError("the scenario made no request through the failure");
      }
    }
  }

  private boolean occursIn(Scenario scenario) {
    try {
      scenario.run(this);
    } catch (Exception | AssertionError e) {
      throw new AssertionError(this + ": " + e, e);
    }
    return hasOccurred();
  }

  public Kind kind() {
    return kind;
  }

  /** Returns whether the chosen request has been made. */
  public synchronized boolean hasOccurred() {
    return requests >= chosen;
  }

  /** Lets all further requests pass, uncounted. */
  public synchronized void end() {
    hasEnded = true;
  }

  /** Returns a server that has this failure. */
  public Rpc before(Rpc server) {
    return new Rpc() {
      @Override
      public Json call(String name, @Nullable Object... parameters) throws RpcException {
        Kind now = next(name);
        if (now == null) {
          return server.call(name, parameters);
        }
        String at = name + " at " + server();
        if (now == Kind.REFUSED) {
          throw new RpcException(at + ": HTTP status 429").withStatus(429, Optional.empty());
        }
        try {
          server.call(name, parameters);
        } catch (RpcException _) {
          // An error is lost like any other answer.
        }
        throw new RpcException(at + ": the connection was closed", RpcException.Kind.LOST);
      }

      @Override
      public URI server() {
        return server.server();
      }
    };
  }

  @Override
  public JsonNode answer(JsonNode request, ProxyProvider.Backend backend) throws IOException {
    Kind now = next(ProxyProvider.method(request));
    if (now == Kind.REFUSED) {
      return LIMITED.answer(request, backend);
    }
    JsonNode response = backend.answer(request);
    return now == null ? response : DISCONNECTS.answer(request, backend);
  }

  /** Counts a request, and returns whether it is refused or lost, or null if it passes. */
  private synchronized @Nullable Kind next(String name) {
    if (hasEnded || ++requests < chosen) {
      return null;
    }
    if (requests > chosen) {
      return kind.lasts() ? Kind.REFUSED : null;
    }
    method = name;
    return kind == Kind.REFUSED || kind == Kind.OUTAGE ? Kind.REFUSED : Kind.LOST;
  }

  @Override
  public synchronized String toString() {
    return kind + " at request " + chosen + " (" + method + ")";
  }
}
