package io.hotshot4j.chaos.process;

import io.hotshot4j.chaos.history.ChainBlock;
import io.hotshot4j.chaos.history.History;
import io.hotshot4j.harness.NodeApi;
import io.hotshot4j.harness.ProcessNetwork;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/** One reader per node, which records its heights and times the pauses between decisions. */
final class Watchers {
  private static final long ROUND_MILLIS = 100;
  private static final long YOUNG_NANOS = 10_000_000_000L;
  private static final String BLOCK = "/v0/availability/block/";

  private final ProcessNetwork network;
  private final History history;
  private final Workers workers;
  private final boolean readsBlocks;

  /** The nodes that have a thread. History needs the readings of one node in order. */
  private final Set<Integer> threads = new HashSet<>();

  private final Map<Integer, Progress> watched = new ConcurrentHashMap<>();
  private final Progress overall = new Progress();

  /** The pauses in which a height does not rise. */
  private static final class Progress {
    private final Stretch pause = new Stretch();
    private long height;

    synchronized void onHeight(long reported) {
      if (reported > height) {
        height = reported;
        long now = System.nanoTime();
        pause.end(now);
        pause.since(now);
      }
    }

    synchronized Duration take() {
      pause.look(System.nanoTime());
      return pause.take();
    }
  }

  /** With {@code readsBlocks}, every node must also serve every block up to its height. */
  Watchers(ProcessNetwork network, History history, Workers workers, boolean readsBlocks) {
    this.network = network;
    this.history = history;
    this.workers = workers;
    this.readsBlocks = readsBlocks;
  }

  /** Reads from a node from now on. */
  void watch(int node, long seed) {
    watched.putIfAbsent(node, new Progress());
    if (threads.add(node)) {
      Random random = new Random(seed - node);
      workers.repeat("watcher-" + node, ROUND_MILLIS, () -> round(node, random));
    }
  }

  void ignore(int node) {
    watched.remove(node);
  }

  /** Returns the longest time between two decisions since the last call, up to now. */
  Duration takePause() {
    return overall.take();
  }

  /** The same for each watched node, whatever the others have decided meanwhile. */
  Duration takeLongestPauseOfANode() {
    return watched.values().stream()
        .map(Progress::take)
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  /** Returns when the last reading is recorded. */
  void finish() {
    workers.finish();
    threads.clear();
  }

  private boolean round(int node, Random random) {
    Progress progress = watched.get(node);
    long height = progress == null ? 0 : network.api(node).height().orElse(0);
    // A node that does not know its network yet reports 0, and has no block.
    if (progress != null && height > 0) {
      history.height(node, height);
      overall.onHeight(height);
      progress.onHeight(height);
      // What a member serves in its first moments is read even if another one still boots.
      if (readsBlocks && (!network.isBooting() || isYoung(node))) {
        read(node, height);
        read(node, (long) (random.nextDouble() * height));
      }
    }
    return false;
  }

  private boolean isYoung(int node) {
    return System.nanoTime() - network.sequencer(node).startNanos() < YOUNG_NANOS;
  }

  private void read(int node, long height) {
    NodeApi api = network.api(node);
    Optional<NodeApi.Answer> answer = api.get(BLOCK + height);
    int status = answer.map(NodeApi.Answer::status).orElse(0);
    if (status == 404) {
      history.missing(node, height);
    } else if (status == 200) {
      JsonNode block = answer.orElseThrow().body();
      history.block(node, height, ChainBlock.digest(block));
      String hash = block.path("hash").asString("");
      api.body(BLOCK + "hash/" + hash)
          .ifPresent(again -> history.block(node, hash, ChainBlock.digest(again)));
    }
  }
}
