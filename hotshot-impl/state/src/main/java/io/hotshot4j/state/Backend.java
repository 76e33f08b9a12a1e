package io.hotshot4j.state;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.state.internal.backend.MemoryBackend;

/** The backends that come with the library. Each node needs its own. */
public final class Backend {
  private Backend() {}

  /** Keeps the state on the heap. A restart rebuilds it from the node's snapshot and blocks. */
  public static StateBackend memory() {
    return new MemoryBackend();
  }
}
