package io.hotshot4j.examples.evmnode.settlement;

import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.text.Urls;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Asks one node after another until one of them gives a usable answer. */
public final class Nodes {
  /** Requests to one node. */
  public interface Question<T> {
    /** Returns the answer, or throws if the node has no usable one. */
    T ask(NodeApi node) throws IOException, DecodeException;
  }

  private final Map<URI, NodeApi> nodes = new LinkedHashMap<>();

  /** Creates a client of the nodes with these API URLs. */
  public Nodes(List<URI> urls) {
    urls.forEach(url -> nodes.put(url, new NodeApi(url)));
  }

  /**
   * Returns the first usable answer.
   *
   * @throws IOException with the problems of all nodes
   * @throws ProgramException if all have lost the proof, so that asking again would not help
   */
  public <T> T ask(Question<T> question) throws IOException {
    Map<String, String> nodesByProblem = new LinkedHashMap<>();
    boolean isLost = true;
    for (Map.Entry<URI, NodeApi> node : nodes.entrySet()) {
      try {
        return question.ask(node.getValue());
      } catch (IOException | DecodeException | IllegalArgumentException e) {
        isLost &= e instanceof NodeApi.ProofLostException;
        nodesByProblem.merge(
            FailureText.text(e), Urls.origins(node.getKey().toString()), (a, b) -> a + ", " + b);
      }
    }
    String problems =
        nodesByProblem.entrySet().stream()
            .map(problem -> problem.getKey() + " (asked " + problem.getValue() + ")")
            .collect(Collectors.joining("; "));
    if (isLost) {
      throw new ProgramException(problems);
    }
    throw new IOException(problems);
  }
}
