package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.Bytes;
import java.util.Optional;
import java.util.SortedMap;

/** Observes the steps of a block's execution: its hooks, L1 messages and calls. */
public interface StepListener {
  /**
   * Receives a step that has ended.
   *
   * @param input the call's bytes, if the step is a call
   * @param writes the writes that it has kept, by their keys in the trie
   */
  void onStep(
      String name,
      Optional<Bytes> input,
      CallResult<?> result,
      SortedMap<Bytes, Optional<Bytes>> writes);
}
