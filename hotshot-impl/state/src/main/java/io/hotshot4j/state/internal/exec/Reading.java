package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.machine.StateView;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The application's key space, read-only. */
public class Reading implements StateView {
  final Overlay overlay;
  private final BlockHeight height;

  Reading(Overlay overlay, BlockHeight height) {
    this.overlay = overlay;
    this.height = height;
  }

  /** Runs a query on a trie. */
  public static <T> T run(Trie trie, BlockHeight height, Function<StateView, T> query) {
    Overlay overlay = new Overlay(trie);
    try {
      T result = query.apply(new Reading(overlay, height));
      overlay.requireHealthy();
      return result;
    } finally {
      overlay.close();
    }
  }

  @Override
  public BlockHeight height() {
    return height;
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    return overlay.get(Space.APPLICATION.key(key));
  }

  @Override
  public Stream<Map.Entry<Bytes, Bytes>> scan(Bytes prefix, Bytes from) {
    return overlay
        .scan(Space.APPLICATION.key(prefix), Space.APPLICATION.key(from))
        .map(
            each -> Map.entry(each.getKey().slice(1, each.getKey().length() - 1), each.getValue()));
  }
}
