package io.hotshot4j.runtimesim.node;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.Termination;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.runtime.internal.epoch.EpochSettings;
import io.hotshot4j.runtimesim.check.PayloadWatch;
import io.hotshot4j.runtimesim.disk.DiskFaults;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.kit.Fault;
import io.hotshot4j.runtimesim.kit.NodeClock;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.net.SimNet;
import io.hotshot4j.sim.internal.pacing.PacingPlan;
import io.hotshot4j.sim.kit.Dice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A machine with a disk, a clock and a key, on which a node runs, dies and is started again. */
public final class Host {
  private static final String LOST_LOGS = "logs lost while the database was kept";
  private static final String USELESS_DATABASES = "kept databases whose block nobody supplied";

  private static final long MAX_DOWN_NANOS = 6_000_000_000L;

  final World world;
  final int index;
  final Dice dice;
  final NodeClock clock;
  final DiskFaults disk;
  final Database database;

  /** The highest copy that has replaced the database. A log may have begun at or below it. */
  long highestCopy;

  private final Universe universe;
  private final long mostDelayNanos;
  private Platter platter = new Platter();
  private @Nullable Incarnation running;
  private TreeMap<String, byte[]> backup = new TreeMap<>();
  private NodeOptions options;

  /** The options that replace the usual ones until a start succeeds. */
  private @Nullable NodeOptions once;

  private Preparation preparation = Preparation.NEW_KEY;
  private boolean rejoins;
  private Optional<DurableState> statement = Optional.empty();
  private @Nullable BiConsumer<Refusal, String> operator;
  private List<Host> peers = List.of();
  private SimNet.@Nullable Tap tapBeforeCut;
  private PacingPlan pacing = PacingPlan.NONE;
  private EpochSettings settings = EpochSettings.defaults();
  private Runnable boundaryWatcher = () -> {};
  private boolean restarting;
  private boolean dead;
  private boolean isInRepair;
  private int burials;
  private long starts;

  /** For the node of an index. */
  public Host(World world, int index, Dice dice) {
    this.world = world;
    this.universe = world.universe();
    this.index = index;
    this.dice = dice;
    this.options = world.options();
    this.clock = new NodeClock(universe, dice.split());
    this.disk = new DiskFaults(universe, dice.split(), () -> crash(true));
    this.database = new Database(world.genesis().block().header().stateCommitment());
    this.mostDelayNanos = dice.pick(List.of(200_000L, 5_000_000L, 60_000_000L));
  }

  /** The node that runs here, once it has started. */
  public @Nullable Incarnation node() {
    Incarnation incarnation = running;
    return incarnation == null || !incarnation.isUp() ? null : incarnation;
  }

  public DiskFaults disk() {
    return disk;
  }

  public int index() {
    return index;
  }

  /** Returns the position of this host's key in a committee, if it is a member. */
  public OptionalInt seatIn(Committee committee) {
    return committee.indexOf(world.signers().get(index).publicKey());
  }

  public boolean isDead() {
    return dead;
  }

  public long starts() {
    return starts;
  }

  /** Whether the node signs, or has to ask the others how far they are. */
  public boolean isBack() {
    return world.watch().isBack(index, platter);
  }

  /** Whether its record shows that the network has begun. */
  public boolean knowsOfStart() {
    return world.watch().knowsOfStart(index, platter);
  }

  /** Whether it has a safety record that no end of an epoch has made void. */
  public boolean hasUsableRecord() {
    return world.watch().hasUsableRecord(index, platter);
  }

  /** Sets how the node paces its blocks, from its next start. */
  public void setPacing(PacingPlan plan) {
    pacing = plan;
  }

  PacingPlan pacing() {
    return pacing;
  }

  NodeOptions options() {
    return nextOptions().withTiming(pacing.timing(index, options.timing()));
  }

  private NodeOptions nextOptions() {
    return once == null ? options : once;
  }

  /** Sets the machines whose nodes could supply blocks to this one. */
  public void setPeers(List<Host> hosts) {
    peers = List.copyOf(hosts);
  }

  StartConditions conditions() {
    return new StartConditions(this, peers, tapBeforeCut != null);
  }

  EpochSettings settings() {
    return settings;
  }

  /** Whether its application has the payload of every block that it has applied. */
  public boolean hasAllPayloads() {
    return database.missing.isEmpty();
  }

  /** Whether its application lacks none of the payloads that it needs up to a height. */
  public boolean hasPayloadsUpTo(long height) {
    return database.missing.floor(height) == null;
  }

  public boolean isReady() {
    Incarnation node = node();
    if (node == null) {
      return false;
    }
    NodeReadiness readiness = node.node().readiness();
    universe.log(() -> index + " reports " + readiness);
    return isReadyOrRemoved(readiness);
  }

  /** Returns whether a node is ready, apart from a removal of its key. */
  public static boolean isReadyOrRemoved(NodeReadiness readiness) {
    return readiness.isReady() || readiness.reason() == NodeReadiness.Reason.REMOVED;
  }

  /** Requires that its payloads and shares between two heights would survive a loss of power. */
  public void requireOwnParts(long first, long last) {
    PayloadWatch.requireOwnParts(
        world.watch(), index, world.signers().get(index).publicKey(), platter, first, last);
  }

  /** Requires that the payloads of its epochs would survive its departure and a loss of power. */
  public void requirePayloadsOn(List<Host> others) {
    if (world.genesis().availability().isDispersed()) {
      List<Platter> disks =
          others.stream()
              .filter(other -> !other.dead && !world.watch().isTampered(other.index))
              .map(Host::platter)
              .toList();
      PayloadWatch.requireTakenOver(
          world.watch(), index, world.signers().get(index).publicKey(), platter, disks);
    }
  }

  /** Runs the watcher whenever the node takes a step from one epoch to the next. */
  public void watchBoundary(Runnable watcher) {
    boundaryWatcher = watcher;
  }

  void onBoundary() {
    boundaryWatcher.run();
  }

  Platter platter() {
    return platter;
  }

  long mostDelayNanos() {
    return mostDelayNanos;
  }

  /** Starts a node unless one runs. */
  public void start() {
    restarting = false;
    if (running == null && !dead && !isInRepair) {
      starts++;
      universe.log(() -> index + " starts");
      Incarnation incarnation = new Incarnation(this);
      running = incarnation;
      incarnation.start();
    }
  }

  /**
   * Once faults have healed that is soon, also for a node that was down and would have stayed so:
   * like one that {@link #healDisk hangs} it would fall behind all that the others keep.
   */
  private void startLater() {
    boolean healed = universe.faults.isHealed();
    if (!restarting || healed) {
      restarting = true;
      long down = dice.between(0, dice.chance(0.5) ? 200_000_000L : MAX_DOWN_NANOS);
      universe.time.after(healed ? 1_000_000 : down, this::start);
    }
  }

  // ---------------------------------------------------------------- ends

  /** The process dies, or the whole machine with it. */
  public void crash(boolean power) {
    Incarnation incarnation = running;
    if (incarnation != null) {
      universe.log(() -> index + (power ? " loses power" : " is killed"));
      running = null;
      incarnation.kill();
      world.watch().delivery().onEnd(index);
    }
    if (power) {
      losePower();
    }
    if (universe.faults.strikes(Fault.APPLICATION_FORGETS, 1, dice)) {
      database.forget(dice.below(Database.MAX_UNSYNCED + 1));
    }
    tamper();
    startLater();
  }

  private void losePower() {
    boolean torn = platter.unsynced() > 0 && !universe.faults.isHealed() && dice.chance(0.5);
    if (torn) {
      universe.faults.count(Fault.TORN_WRITE);
    }
    Platter.Loss loss = dice.pick(List.of(Platter.Loss.values()));
    Platter found = Platter.of(platter.survivors(loss, torn, dice));
    Platter before = platter;
    universe.guard(() -> world.watch().onPowerLost(index, before.durable(), found.durable()));
    platter = found;
  }

  /**
   * The disk answers at once from now on, also to whoever waits for it: a node that went on hanging
   * would fall behind all that the others keep, and then nothing but a snapshot would help it.
   */
  public void healDisk() {
    disk.hang(0);
    Incarnation incarnation = running;
    if (incarnation != null) {
      incarnation.resumeWriting();
    }
  }

  /** For ever. */
  public void bury() {
    dead = true;
    burials++;
    crash(true);
  }

  /** Is off for a while, whatever happens to the others, unless it is buried meanwhile. */
  public void turnOff(long nanos) {
    bury();
    int before = burials;
    universe.time.after(
        nanos,
        () -> {
          if (burials == before) {
            dead = false;
            start();
          }
        });
  }

  /** Shuts the node down until it is woken. */
  public void retire() {
    dead = true;
    shutDown();
  }

  /** Starts a node that was retired. */
  public void wake() {
    if (dead) {
      dead = false;
      start();
    }
  }

  /** Restarts the node with other settings, unless it has them. */
  public void upgrade(EpochSettings next) {
    if (!settings.equals(next)) {
      settings = next;
      shutDown();
    }
  }

  private void shutDown() {
    Incarnation node = node();
    if (node != null) {
      node.close();
    } else if (running != null) {
      crash(false);
    }
  }

  /** A node has ended by itself or because it was closed. */
  void onEnded(Incarnation incarnation, Termination termination) {
    if (incarnation == running) {
      universe.log(() -> index + " has ended: " + termination);
      running = null;
      world.watch().delivery().onEnd(index);
      startLater();
    }
  }

  /** A node could not start. */
  void onRefused(Incarnation incarnation, RuntimeException why) {
    if (incarnation == running) {
      universe.log(() -> index + " could not start: " + why);
      running = null;
      startLater();
    }
  }

  // ---------------------------------------------------------------- somebody else's hands

  /** Its operator empties storage and application, and says that the key has never signed. */
  public void restartAsFounder() {
    crash(false);
    universe.log(() -> index + " is wiped and set to bootstrap");
    empty();
    vouch();
  }

  /** Its operator says that the key has never signed. */
  public void vouch() {
    preparation = Preparation.MARK;
    world.watch().onVouched(index);
  }

  /**
   * The machine is replaced by an empty one with the same key. That key may wrongly count as new,
   * as it does on a storage in memory.
   */
  public void wipe() {
    crash(false);
    universe.log(() -> index + " is wiped");
    empty();
    boolean isKnown = world.watch().height() > 0 && starts % 2 == 0;
    preparation = isKnown ? Preparation.NONE : Preparation.NEW_KEY;
    world.watch().onWiped(index);
  }

  /** Like {@link #wipe}, but the application keeps its database if a start can verify that. */
  public void loseLog() {
    crash(false);
    long height = database.height();
    Hash state = database.last();
    wipe();
    if (!world.genesis().availability().isDispersed() && !state.equals(Hash.ZERO)) {
      universe.note(LOST_LOGS);
      universe.log(() -> index + " keeps its database at height " + height);
      database.begin(height, state);
      database.reportsState = true;
    }
  }

  /** Empties a kept database whose block no peer has supplied. */
  private void giveUpDatabase(Refusal refusal) {
    if (refusal == Refusal.NO_BLOCK) {
      universe.note(USELESS_DATABASES);
      database.begin(0, world.genesis().block().header().stateCommitment());
      database.reportsState = false;
    }
  }

  /** Sets the operator who reads the refusals and warnings, from the next start. */
  public void adviseBy(BiConsumer<Refusal, String> reader) {
    operator = reader;
  }

  boolean hasOperator() {
    return operator != null;
  }

  /** Kills the node if it has started, so that it starts with the present settings. */
  public void restart() {
    if (node() != null) {
      crash(false);
    }
  }

  void advise(Refusal refusal, String message) {
    if (operator != null) {
      operator.accept(refusal, message);
    } else {
      giveUpDatabase(refusal);
    }
  }

  /** Kills the node, which stays down until {@link #startAfterRepair}. */
  public void stopForRepair() {
    isInRepair = true;
    crash(false);
    world.watch().onRepair(index);
  }

  public void startAfterRepair() {
    isInRepair = false;
    start();
  }

  public long databaseHeight() {
    return database.height();
  }

  /** Replaces the database of a stopped node with a copy. */
  public void replaceDatabase(long height, Hash state) {
    universe.log(() -> index + " gets a database at height " + height + " with " + state);
    highestCopy = Math.max(highestCopy, height);
    database.begin(height, state);
    database.reportsState = true;
  }

  /** Returns the files as a snapshot of the volume would have them. */
  public Map<String, byte[]> copyDirectory() {
    return platter.contents();
  }

  /** Puts a copy back. The node must still not contradict what it has signed since. */
  public void rollBack(Map<String, byte[]> copy) {
    universe.log(() -> index + " is rolled back");
    platter = Platter.of(copy);
    world.watch().onEmptied(index);
    world.watch().onWiped(index);
  }

  /** Discards the safety record before each start, until one succeeds. */
  public void rejoinOnce() {
    universe.log(() -> index + " is set to rejoin");
    rejoins = true;
  }

  /** Sets a retention until a start succeeds. */
  public void retainOnce(long blocks) {
    universe.log(() -> index + " is set to retain " + blocks + " blocks");
    once = nextOptions().withRetainedBlocks(blocks);
  }

  /** States until a start succeeds that only the database was replaced, with this one. */
  public void confirmIntactOnce(DurableState copy) {
    universe.log(() -> index + " is stated to be intact with " + copy);
    statement = Optional.of(copy);
  }

  PreparedStorage.Calls calls() {
    return new PreparedStorage.Calls(
        rejoins ? Preparation.REJOIN : preparation, Optional.empty(), statement);
  }

  void onStarted() {
    once = null;
    rejoins = false;
    statement = Optional.empty();
  }

  /** Drops all frames from and to this machine. */
  public void cutOff() {
    universe.log(() -> index + " loses its link");
    SimNet.Tap before = world.net().tap;
    tapBeforeCut = before;
    world.net().tap =
        (from, to, frame) ->
            from == index || to == index ? Optional.empty() : before.pass(from, to, frame);
  }

  /** Ends {@link #cutOff}, and returns whether the link was down. */
  public boolean reconnect() {
    SimNet.Tap before = tapBeforeCut;
    if (before != null) {
      world.net().tap = before;
      tapBeforeCut = null;
    }
    return before != null;
  }

  /** Its operator replaces the disk as the recovery guide describes, and sets the retrieval. */
  public void replaceDisk(boolean retrieval) {
    wipe();
    preparation = Preparation.NONE;
    options = options.withRetrieval(retrieval);
  }

  /** Restarts the node with another retention. */
  public void retain(long blocks) {
    options = options.withRetainedBlocks(blocks);
    crash(false);
  }

  private void empty() {
    platter = new Platter();
    database.reportsState = false;
    database.begin(0, world.genesis().block().header().stateCommitment());
    world.watch().onEmptied(index);
  }

  /** While the node is down, its disk may be changed; at most f nodes have this happen to them. */
  private void tamper() {
    if (!mayBeTampered()) {
      return;
    }
    if (universe.faults.strikes(Fault.ROLLBACK, 0.3, dice) && !backup.isEmpty()) {
      world.watch().onTampered(index);
      platter = Platter.of(backup);
    } else if (universe.faults.strikes(Fault.BIT_ROT, 0.3, dice)) {
      TreeMap<String, byte[]> files = platter.contents();
      List<Map.Entry<String, byte[]>> full =
          files.entrySet().stream().filter(file -> file.getValue().length > 0).toList();
      if (!full.isEmpty()) {
        world.watch().onTampered(index);
        byte[] bytes = dice.pick(full).getValue();
        bytes[dice.below(bytes.length)] ^= (byte) (1 << dice.below(8));
        platter = Platter.of(files);
      }
    } else if (dice.chance(0.2)) {
      backup = platter.contents();
    }
  }

  private boolean mayBeTampered() {
    if (world.succession().isPresent()) {
      return world.succession().get().mayBeTampered(index);
    }
    int size = world.signers().size();
    long others = 0;
    for (int i = 0; i < size; i++) {
      others += i != index && world.watch().isTampered(i) ? 1 : 0;
    }
    return others < (size - 1) / 3;
  }
}
