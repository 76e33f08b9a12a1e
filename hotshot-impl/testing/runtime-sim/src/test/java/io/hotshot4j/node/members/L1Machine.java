package io.hotshot4j.node.members;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.BlockArchive;
import io.hotshot4j.query.store.ForgettingSequencer;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.kit.NodeClock;
import io.hotshot4j.runtimesim.node.SimProcess;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** One node of {@link L1Simulation}: the sequencer's application with its archive, and a disk. */
final class L1Machine implements BlockArchive {
  private final L1Simulation world;
  private final int index;
  private final NodeClock clock;
  private final TreeMap<Long, BlockTree> trees = new TreeMap<>(Map.of(0L, BlockTree.EMPTY));
  private Platter platter = new Platter();
  private @Nullable SimProcess process;
  @Nullable HotShotNode node;
  Members members = Members.create();
  int restores;

  L1Machine(L1Simulation world, int index) {
    this.world = world;
    this.index = index;
    this.clock = new NodeClock(world.universe, world.dice.split());
  }

  void start() {
    if (process != null) {
      return;
    }
    SimProcess parts =
        new SimProcess(
            world.universe, world.dice.split(), world.net, index, clock, platter, this::kill);
    process = parts;
    members = new Members(ChainFormat.BLOCK_TREE, _ -> Optional.empty(), world::now);
    if (index != L1Simulation.OBSERVER) {
      members.followL1(world.inbox);
    }
    parts.scheduling.onHostThread("start-" + index, () -> run(parts));
  }

  private void run(SimProcess parts) {
    HotShotNode started =
        parts.startWithStorage(
            world.genesis,
            Ed25519.suite(world.keys.get(index)),
            this::application,
            SimProcess.WITH_SNAPSHOTS,
            1);
    node = started;
    members.use(started);
    var _ =
        started
            .termination()
            .thenAccept(end ->
                world.universe.found("L1", "node " + index + " stopped", end.cause().orElse(null)));
  }

  /** Returns the real application, whose drafts pass through the simulation. */
  private Application application(ConsensusStorage storage) {
    Application real =
        members.wrap(
            new ForgettingSequencer(this).ignoreHeaderData(),
            world.genesis,
            world.keys.get(index).publicKey(),
            storage,
            Optional.empty());
    return (Application)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {SnapshotApplication.class},
            (_, method, arguments) -> {
              Object result = method.invoke(real, arguments);
              return method.getName().equals("build")
                  ? ((CompletionStage<?>) result)
                      .thenApply(draft ->
                          world.proposed(index, (BuildContext) arguments[0], (BlockDraft) draft))
                  : result;
            });
  }

  void kill() {
    SimProcess parts = process;
    process = null;
    node = null;
    if (parts != null) {
      parts.kill();
    }
  }

  void wipe() {
    kill();
    platter = new Platter();
    trees.tailMap(1L).clear();
  }

  @Override
  public long height() {
    return trees.lastKey();
  }

  @Override
  public long resumeFrom(long lastDecided) {
    return trees.floorKey(lastDecided);
  }

  @Override
  public BlockTree treeBelow(long height) {
    return Objects.requireNonNull(trees.get(height));
  }

  @Override
  public CompletionStage<Void> begin(Block at, BlockTree below) {
    restores += height() < at.height().value() ? 1 : 0;
    trees.put(at.height().value(), below);
    return CompletableFuture.allOf();
  }

  @Override
  public CompletionStage<Void> add(DecidedBlock block) {
    long height = block.height().value();
    trees.put(height, treeBelow(height - 1).append(block.block().leaf().parent()));
    world.decided(block);
    return CompletableFuture.allOf();
  }

  @Override
  public void follow(EpochHistory epochs) {}

  @Override
  public List<Long> missingPayloads(int most) {
    return List.of();
  }

  @Override
  public CompletionStage<Void> addHeader(Block block, CommitProof proof) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Void> addPayload(long height, Payload payload) {
    throw new UnsupportedOperationException();
  }
}
