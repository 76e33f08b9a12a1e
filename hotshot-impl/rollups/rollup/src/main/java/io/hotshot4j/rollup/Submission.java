package io.hotshot4j.rollup;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.machine.Event;
import io.hotshot4j.state.request.Applied;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.request.RequestException.Reason;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.net.URI;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Sends one signed request to one node after another, until enough report the same outcome. */
final class Submission {
  private final NodeRotation nodes;
  private final Request request;
  private final Agreement agreement;
  private final Map<URI, Report> reports = new LinkedHashMap<>();

  private final Set<URI> asked = new HashSet<>();

  private record Output(String result, List<Event> events) {}

  /** A node's report on a request. A failed request has height 0. */
  private record Report(
      BlockHeight height, Optional<Output> output, Optional<NodeRotation.Refusal> failure)
      implements Applied<String> {
    boolean agreesWith(Report other) {
      return height.equals(other.height) && hasExpired().equals(other.hasExpired());
    }

    /**
     * Returns whether the failure is an expiry, or empty after a success. Other failures count as
     * equal, because a node that has only the state's record of executed requests cannot tell a
     * refusal from an exception.
     */
    private Optional<Boolean> hasExpired() {
      return failure.map(it -> it.reason == Reason.EXPIRED);
    }

    @Override
    public boolean hasResult() {
      return output.isPresent();
    }

    @Override
    public String result() {
      return output.orElseThrow().result();
    }

    @Override
    public List<Event> events() {
      return output.orElseThrow().events();
    }
  }

  Submission(NodeRotation nodes, Request request, Agreement agreement) {
    this.nodes = nodes;
    this.request = request;
    this.agreement = agreement;
  }

  Applied<String> run() throws InterruptedException {
    Report agreed = nodes.first(true, this::attempt);
    if (agreed.failure().isPresent()) {
      NodeRotation.Refusal refusal = agreed.failure().get();
      throw new RequestException(refusal.reason, false, String.valueOf(refusal.getMessage()));
    }
    return agreed;
  }

  private Report attempt(URI node) throws IOException {
    asked.add(node);
    Report report = ask(node);
    reports.put(node, report);
    List<Report> agreeing = reports.values().stream().filter(report::agreesWith).toList();
    int needed = report.failure().isPresent() ? agreement.onFailure() : agreement.onSuccess();
    if (agreeing.size() < needed) {
      throw new NodeRotation.Unconfirmed(
          "only %d of the %d nodes that must agree report its outcome"
                  .formatted(agreeing.size(), needed)
              + report.failure().map(it -> ": " + it.getMessage()).orElse(""));
    }
    List<Report> same =
        agreeing.stream().filter(it -> it.output().equals(report.output())).toList();
    if (same.size() >= needed) {
      return same.getFirst();
    }
    if (asked.size() < nodes.urls.size()) {
      throw new NodeRotation.Unconfirmed("the nodes report different results");
    }
    // Honest nodes can differ, for example in the text of a result.
    return agreeing.stream()
        .filter(it -> it.hasResult() && !agreement.coversResults())
        .findFirst()
        .orElse(new Report(report.height(), Optional.empty(), Optional.empty()));
  }

  private Report ask(URI node) throws IOException {
    try {
      return success(nodes.post(node, "/v0/requests", request.encoded()));
    } catch (NodeRotation.Refusal e) {
      if (!e.isFinal) {
        throw e;
      }
      return new Report(BlockHeight.GENESIS, Optional.empty(), Optional.of(e));
    }
  }

  /** Parses a node's JSON response to a simulated call. */
  static Applied<String> applied(Json done) throws IOException {
    return success(done);
  }

  private static Report success(Json done) throws IOException {
    var height = new BlockHeight(NodeRotation.number(done.field("height").text()));
    Optional<Output> output =
        done.has("result")
            ? Optional.of(new Output(text(done.field("result")), EventStream.events(done)))
            : Optional.empty();
    return new Report(height, output, Optional.empty());
  }

  private static String text(Json result) throws IOException {
    Object plain = result.plain();
    return plain == null || result.isText()
        ? String.valueOf(plain)
        : Bytes.wrap(Json.write(plain)).utf8();
  }
}
