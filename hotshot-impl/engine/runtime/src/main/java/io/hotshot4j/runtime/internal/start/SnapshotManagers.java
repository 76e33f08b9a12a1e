package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DurableApplication;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.SnapshotStore;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.health.WatchedApplication;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.snapshot.InMemorySnapshotManager;
import io.hotshot4j.runtime.internal.snapshot.SnapshotManager;
import io.hotshot4j.runtime.internal.snapshot.StreamedSnapshotManager;
import io.hotshot4j.support.internal.text.SettingName;
import java.util.Optional;

/** Chooses how a node takes and stores snapshots, from its application, storage and retention. */
final class SnapshotManagers {
  private SnapshotManagers() {}

  static SnapshotManager create(NodeContext node, Lane io, Lane applicationLane) {
    NodeComponents components = node.components();
    ConsensusStorage storage = components.storage();
    NodeOptions options = optionsForPruning(components);
    int chunkBytes = node.net().codec().limits().chunkBytes();
    Optional<SnapshotStore> store = storage.snapshotStore();
    if (components.application() instanceof StreamingSnapshotApplication able
        && store.isPresent()) {
      var streamed =
          new StreamedSnapshotManager(
              storage,
              store.get(),
              able,
              options,
              chunkBytes,
              node.scheduling(),
              node.reporter()::info,
              node.reporter()::trouble,
              node::fail);
      node.onClose(streamed::close);
      return streamed;
    }
    return new InMemorySnapshotManager(
        storage,
        components.application(),
        options,
        chunkBytes,
        applicationLane,
        io,
        node::nanoTime,
        node.reporter()::trouble);
  }

  /**
   * Returns the options, with automatic snapshots if the node could not prune without them.
   *
   * @throws HotShotException if the node is to prune, but could not restart afterwards
   */
  private static NodeOptions optionsForPruning(NodeComponents components) {
    NodeOptions options = components.options();
    if (options.retainedBlocks() == NodeOptions.RETAIN_ALL
        || options.snapshotEvery() > 0
        || hasDurableState(components.application())) {
      return options;
    }
    Optional<String> objection = components.objectionToSnapshotFormat();
    if (objection.isPresent()) {
      throw new HotShotException(
          ("%s is set, but the node could not restart after pruning: %s, and the application reports"
                  + " no durable state. Remove the setting, implement snapshots, or implement"
                  + " DurableApplication or durableHeight if a database has the state. Wrappers must"
                  + " forward these, and Members always needs snapshots")
              .formatted(SettingName.RETENTION, objection.get()));
    }
    return options.withSnapshotEvery(NodeOptions.AUTOMATIC);
  }

  private static boolean hasDurableState(Application application) {
    // Avoids the default method of a DurableApplication, which may hash the whole state.
    return application instanceof DurableApplication
            && !WatchedApplication.overrides(application, "durableHeight")
        || application.durableHeight().isPresent();
  }
}
