package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.L1Connection;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.runtimesim.internal.host.SimHosts;
import io.hotshot4j.runtimesim.internal.l1.Ledger;
import io.hotshot4j.runtimesim.internal.l1.ModelL1;
import io.hotshot4j.runtimesim.internal.l1.ModelProvider;
import io.hotshot4j.runtimesim.kit.SimScheduler;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.settlement.StakeTable;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The machines and contracts of a run, and the means by which its scripts wait and choose. */
final class World {
  static final BigInteger GWEI = BigInteger.TEN.pow(9);
  static final BigInteger FUNDS = BigInteger.TEN.pow(22);

  /** No wait of an operator or user takes this long, unless the rollup is stuck. */
  static final Duration PATIENCE = Duration.ofMinutes(20);

  /** The time between two looks for something that may be over soon. */
  static final Duration HASTE = Duration.ofMillis(20);

  private static final String PROGRESS = "progress";
  private static final int SPARES = 12;

  /** Little more than the largest entry from L1 needs. */
  private static final int SMALL_BLOCK_BYTES = 80_000;

  private static final Duration POLL = Duration.ofMillis(250);

  final Universe universe;
  final SimScheduler time;
  final Dice dice;
  final Plan plan;
  final Workload workload;
  final SimHosts hosts;
  final ModelL1 l1;
  final Genesis genesis;
  final EthereumAddress bridge;
  final Audit audit;
  final Books books = new Books(this);
  final List<Site> sites = new ArrayList<>();
  final List<ModelProvider> providers = new ArrayList<>();
  final Optional<Duration> interval;
  final long retainedBlocks;

  /** The founder that is faulty if any is, and a second machine with its key. */
  final Site suspect;

  final Site twin;
  Optional<String> stakeTable = Optional.empty();

  /** The version of the machine that the operator installs. */
  int release = 1;

  /** Whether the holders of funds do nothing for now. */
  boolean isIdle;

  /** Whether settlement has ended for good, so that scripts may wait in vain. */
  boolean isHalting;

  private final SimScheduler scripts;
  private final Consumer<String> journal;

  /** A script, which may block. */
  interface Script {
    void run() throws IOException, InterruptedException;
  }

  World(
      Universe universe,
      SimScheduler time,
      Dice dice,
      Plan plan,
      Workload workload,
      Consumer<String> journal)
      throws IOException, InterruptedException {
    this.universe = universe;
    this.time = time;
    scripts = time.process("the scripts");
    this.dice = dice;
    this.plan = plan;
    this.workload = workload;
    this.journal = journal;
    int founders = plan.stakes().size();
    List<KeyPair> keys = new ArrayList<>();
    IntStream.range(0, founders + SPARES).mapToObj(Ed25519::insecureKeyPair).forEach(keys::add);
    int lightest = plan.stakes().lastIndexOf(Collections.min(plan.stakes()));
    keys.add(keys.get(lightest));
    hosts = new SimHosts(universe, time, dice.split(), keys);
    l1 = new ModelL1(time, Duration.ofSeconds(dice.pick(List.of(4, 12, 12))), 2 + dice.below(3), 1);
    interval = dice.chance(0.5) ? Optional.empty() : Optional.of(seconds(10, 30));
    retainedBlocks = dice.between(3, 10);
    double pruning = dice.pick(List.of(0.0, 0.5, 1.0, 1.0));
    for (int i = 0; i < keys.size(); i++) {
      sites.add(new Site(this, i, hosts.get(i), dice.chance(pruning)));
    }
    suspect = sites.get(lightest);
    twin = sites.remove(keys.size() - 1);
    List<Seat> seats =
        IntStream.range(0, founders)
            .mapToObj(i -> sites.get(i).seat(plan.stakes().get(i)))
            .toList();
    Genesis latest =
        Rollup.genesis(seats, workload.machine(1), ModelL1.CHAIN_ID)
            .withChainId(1)
            .withProtocolVersion(1 + dice.below(SigningDomain.NEWEST_VERSION));
    if (plan.events().contains(Event.RAISE)) {
      latest =
          latest
              .withProtocolVersion(SigningDomain.NEWEST_VERSION)
              .withMaxBlockBytes(SMALL_BLOCK_BYTES)
              .withMaxTransactions(1 + dice.below(2));
    }
    genesis =
        plan.events().contains(Event.RULES_SWITCH)
            ? new GenesisRulesAndMachineVersion(2, 1).applyTo(latest)
            : latest;
    bridge = plan.bridge().deploy(this);
    audit = new Audit(this);
  }

  /** Returns a provider that events may disturb. */
  ModelProvider provider(String name) {
    ModelProvider provider = l1.provider(name, dice.number());
    providers.add(provider);
    return provider;
  }

  L1Connection reliableProvider() {
    return l1.provider("operator", 0).connect(time);
  }

  /** Fills the account on L1 that has this name, and returns its secret. */
  String fund(String name) {
    l1.setBalance(address(name), FUNDS);
    return secret(name);
  }

  static String secret(String name) {
    return Bytes.wrap(new CanonicalWriter(64).raw(Bytes.ofUtf8(name)).sha256().toByteArray())
        .toHex();
  }

  static EthereumAddress address(String name) {
    return EthereumAddress.parse(StakeTable.accountOf(secret(name)));
  }

  Workload.Cash cash() {
    return workload.cash().orElseThrow();
  }

  /** Returns the exit of the bridge in L1's latest block, if it has one. */
  Optional<Ledger.Exit> exit() {
    return l1.latest().exit(bridge).filter(_ -> plan.bridge().hasExit());
  }

  /** Returns whether a block of L1 with the present time could freeze the bridge. */
  boolean isFreezable() {
    return isFreezableIn(Duration.ZERO);
  }

  boolean isFreezableIn(Duration wait) {
    long then = time.currentTimeMillis() / 1000 + wait.toSeconds();
    return exit().filter(it -> Long.compareUnsigned(then, it.freezableAt()) > 0).isPresent();
  }

  /** Returns the sites, and the twin. */
  List<Site> allSites() {
    return Stream.concat(sites.stream(), Stream.of(twin)).toList();
  }

  /** Returns the correct nodes that the operator keeps running, whether or not they are up. */
  List<Site> inService() {
    return sites.stream().filter(it -> it.isInService() && it.liar.isEmpty()).toList();
  }

  List<Site> members() {
    return inService().stream().filter(Site::isMember).toList();
  }

  List<Site> spares() {
    return sites.stream().filter(Site::isSpare).toList();
  }

  boolean anyShows(Predicate<Rollup<?>> condition) {
    return inService().stream().anyMatch(it -> it.shows(condition));
  }

  boolean hasNewestRules() {
    return anyShows(it -> it.state().summary().rules() == GenesisRulesAndMachineVersion.NEWEST);
  }

  boolean isMigrating() {
    return anyShows(it -> it.state().summary().isMigrating());
  }

  boolean hasDelivered(long message) {
    return anyShows(
        it -> it.state().l1Status().position().filter(at -> at.next() > message).isPresent());
  }

  /** Returns a node as a load balancer would. */
  Optional<Rollup<?>> anyReady() {
    return shuffled(inService()).stream().filter(Site::isReady).findFirst().flatMap(Site::node);
  }

  <T> List<T> shuffled(List<T> all) {
    List<T> copy = new ArrayList<>(all);
    Collections.shuffle(copy, new Random(dice.number()));
    return copy;
  }

  /** Returns one of them, or in half of the cases any number. */
  <T> List<T> some(List<T> all) {
    return shuffled(all).stream()
        .limit(dice.chance(0.5) ? 1 : dice.between(1, all.size()))
        .toList();
  }

  Duration seconds(long least, long most) {
    return Duration.ofMillis(dice.between(1000 * least, 1000 * most));
  }

  void sleep(long leastSeconds, long mostSeconds) throws InterruptedException {
    time.sleep(seconds(leastSeconds, mostSeconds));
  }

  boolean within(Duration limit, BooleanSupplier condition) throws InterruptedException {
    return time.until(condition, POLL, limit);
  }

  void await(String what, BooleanSupplier condition) throws InterruptedException {
    requireProgress(within(PATIENCE, condition), what);
  }

  /** Waits for scripts or steps that have their own limits. */
  void awaitWithoutLimit(BooleanSupplier condition) throws InterruptedException {
    while (!condition.getAsBoolean()) {
      within(PATIENCE, condition);
    }
  }

  /** Waits until L1 has mined what is in its pool. */
  void awaitL1Block() throws InterruptedException {
    long head = l1.head();
    await("a block of L1", () -> l1.head() > head);
  }

  void requireProgress(boolean isInTime, String awaited) {
    if (!isInTime) {
      throw timeout(awaited);
    }
  }

  Violation timeout(String awaited) {
    return new Violation(PROGRESS, "timed out waiting for " + awaited);
  }

  /** Starts a script, and returns a future for its end. A failure ends the run. */
  Future<?> spawn(Script script) {
    return spawn(scripts, script);
  }

  /** Like {@link #spawn(Script)}, for a script that survives {@link #endScripts}. */
  Future<?> spawnLasting(Script script) {
    return spawn(time, script);
  }

  /** Ends all scripts wherever they wait. */
  void endScripts() {
    CompletableFuture<Boolean> gone = new CompletableFuture<>();
    scripts.kill(() -> gone.complete(true));
    time.join(gone);
  }

  private Future<?> spawn(SimScheduler process, Script script) {
    CompletableFuture<Void> end = new CompletableFuture<>();
    process.after(
        Duration.ZERO,
        () -> {
          try {
            script.run();
            end.complete(null);
          } catch (Violation e) {
            if (!(isHalting && process.equals(scripts) && e.checker().equals(PROGRESS))) {
              universe.found(e);
            }
          } catch (IOException | InterruptedException e) {
            universe.found("script", e.toString(), e);
          }
        });
    return end;
  }

  void log(String line) {
    journal.accept(String.format(Locale.ROOT, "%8.3f s  %s", universe.time.nowNanos() / 1e9, line));
  }

  /** Counts something that has taken effect. */
  void count(Object what) {
    universe.note(what.toString());
  }
}
