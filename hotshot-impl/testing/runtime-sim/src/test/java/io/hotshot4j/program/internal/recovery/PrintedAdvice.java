package io.hotshot4j.program.internal.recovery;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.chain.ChainTools;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The command {@code recover} for simulated nodes, which are asked without HTTP. */
public final class PrintedAdvice {
  private PrintedAdvice() {}

  /** Returns what the program {@code sim} prints for a data directory. */
  public static String of(
      NodeHome home, PublicKey key, Map<PublicKey, HotShotNode> running, boolean isCopy) {
    Directory found = Directory.read(home, ChainTools.of(home), _ -> Optional.of(key));
    List<NodeReport> answers =
        running.entrySet().stream()
            .map(it -> report(it.getKey(), it.getValue(), found.height()))
            .toList();
    var facts = new Diagnosis(found.comparedWith(home, answers), answers, Set.of(), isCopy);
    var steps = new Steps("sim", "run", home.path(), home.keyFile(), "");
    return new AdviceText(facts, List.of(), steps, ExternalState.NONE).text();
  }

  private static NodeReport report(PublicKey key, HotShotNode engine, long height) {
    NodeReadiness readiness = engine.readiness();
    return new Reporter(key, ExternalState.NONE)
        .report(engine, readiness.isReady(), readiness.detail(), height);
  }
}
