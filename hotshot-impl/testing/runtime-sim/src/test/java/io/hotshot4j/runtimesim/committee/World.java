package io.hotshot4j.runtimesim.committee;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.node.members.SimulatedInbox;
import io.hotshot4j.runtimesim.internal.host.SimHosts;
import io.hotshot4j.runtimesim.internal.l1.ModelL1;
import io.hotshot4j.runtimesim.internal.l1.ModelProvider;
import io.hotshot4j.runtimesim.kit.SimScheduler;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.settlement.L1Contracts;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.settlement.StakeTable;
import io.hotshot4j.settlement.internal.l1.ContractCode;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.sim.kit.Dice;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The machines and L1 of a run, with the settings that its seed chooses. */
final class World {
  static final String PAYER = "0x" + "11".repeat(32);

  /** Little more than the largest entry from L1 needs. */
  static final BlockLimits SMALL_LIMITS = new BlockLimits(140_000, 20);

  static final BlockLimits RAISED_LIMITS = new BlockLimits(150_000, 30);

  /** The founders. The first ones are faulty, and the first of those are the DA committee. */
  record Shape(List<Integer> stakes, int faulty, int daCommittee) {}

  private static final List<Shape> SMALL =
      List.of(
          new Shape(List.of(1, 1, 1, 1), 1, 1),
          new Shape(List.of(4, 3, 3, 3), 1, 1),
          new Shape(List.of(3, 2, 2, 2, 1), 1, 1));
  private static final List<Shape> LARGE =
      List.of(
          new Shape(Collections.nCopies(7, 1), 2, 2), new Shape(Collections.nCopies(7, 1), 2, 1));
  private static final List<KeyPair> KEYS =
      IntStream.range(0, 8).mapToObj(Ed25519::insecureKeyPair).toList();
  private static final Map<Member, Seat> SEATS = new ConcurrentHashMap<>();

  final Universe universe;
  final SimScheduler time;
  final Dice dice;
  final Mutant mutant;
  final Shape shape;
  final Timing timing;
  final long retained;
  final long snapshotEvery;
  final boolean hasCommitVotes;
  final boolean withholds;

  /** Whether the genesis has {@link #SMALL_LIMITS}, which the members raise. */
  final boolean raises;

  final SimHosts hosts;
  final ModelProvider provider;
  final Genesis genesis;
  final SimulatedInbox inbox;
  final Forger forger;
  final Spoiler spoiler = new Spoiler(this);
  final Oracle oracle;
  final Audit audit;

  /** The founders, and then one node that joins later. */
  final List<Site> sites = new ArrayList<>();

  int version;
  boolean isForging = true;
  boolean isSigningFalsely = true;
  Optional<String> lightClient = Optional.empty();

  /** Whether honest leaders' ending blocks are lost, until a faulty one has had its turn. */
  boolean awaitsVoidEnd;

  private final ModelL1 l1;
  private final Consumer<String> journal;

  World(
      Universe universe,
      SimScheduler time,
      Dice dice,
      Mutant mutant,
      boolean raises,
      Consumer<String> journal) {
    this.raises = raises;
    this.universe = universe;
    this.time = time;
    this.dice = dice;
    this.mutant = mutant;
    this.journal = journal;
    shape = dice.pick(dice.chance(0.1) ? LARGE : SMALL);
    timing =
        Timing.defaults()
            .withProposeTimes(
                Duration.ofMillis(dice.chance(0.15) ? 0 : 500), Duration.ofSeconds(15))
            .withViewTimeout(Duration.ofSeconds(20));
    retained = dice.between(4, 10);
    snapshotEvery = dice.between(8, 16);
    hasCommitVotes = dice.chance(0.5);
    withholds = dice.chance(0.8);
    version = dice.chance(0.2) ? 1 : lastVersion();
    int founders = shape.stakes().size();
    hosts = new SimHosts(universe, time, dice.split(), KEYS.subList(0, founders + 1));
    l1 = new ModelL1(time, Duration.ofSeconds(2), 2, 1);
    l1.setBalance(EthereumAddress.parse(StakeTable.accountOf(PAYER)), BigInteger.TEN.pow(22));
    provider = l1.provider("provider", dice.number());
    Genesis plain =
        Settlement.genesisWithoutL1(
                IntStream.range(0, founders).mapToObj(i -> seat(i, shape.stakes().get(i))).toList())
            .withAvailability(Availability.committee(shape.daCommittee()))
            .withProtocolVersion(version);
    genesis =
        raises
            ? plain
                .withMaxBlockBytes(SMALL_LIMITS.maxBlockBytes())
                .withMaxTransactions(SMALL_LIMITS.maxTransactions())
            : plain;
    inbox = new SimulatedInbox(genesis, KEYS);
    forger = new Forger(this);
    oracle = new Oracle(this, genesis);
    audit = new Audit(this);
    for (int i = 0; i <= founders; i++) {
      sites.add(new Site(this, i, i < shape.faulty()));
    }
    log(
        "%s, version %d, retention %d, snapshots every %d"
            .formatted(shape, version, retained, snapshotEvery));
  }

  /** Returns the protocol version that the network starts in, or switches to from version 1. */
  int lastVersion() {
    return raises ? SigningDomain.LIMITS_VERSION : SigningDomain.DA_SETTLEMENT_VERSION;
  }

  static Seat seat(int site, long stake) {
    KeyPair key = KEYS.get(site);
    return SEATS.computeIfAbsent(
        new Member(key.publicKey(), stake), it -> Settlement.seat(it, key));
  }

  static Transaction transaction(long namespace, String data) {
    return new NamespacedTransaction(namespace, Bytes.ofUtf8(data)).toTransaction();
  }

  /** Returns a payload of exactly this size, whose transactions begin with a name. */
  static Payload payload(String name, int bytes, int count) {
    List<Transaction> all =
        new ArrayList<>(
            IntStream.range(1, count).mapToObj(i -> transaction(7, name + " " + i)).toList());
    all.add(transaction(7, name));
    int free = bytes - Payload.of(all).encoded().length();
    all.set(count - 1, transaction(7, name + " ".repeat(free)));
    return Payload.of(all);
  }

  List<Site> faulty() {
    return sites.subList(0, shape.faulty());
  }

  List<Site> founders() {
    return sites.subList(0, shape.stakes().size());
  }

  /** Returns the honest nodes that are running. */
  List<Site> honest() {
    return sites.stream().filter(it -> !it.isFaulty && it.isRunning()).toList();
  }

  Site writer() {
    return sites.get(shape.stakes().size() - 1);
  }

  Site newcomer() {
    return sites.get(shape.stakes().size());
  }

  /** Deploys a light client that starts in the current epoch. */
  void deploy() throws IOException, InterruptedException {
    Epoch epoch = oracle.latest().epoch();
    try (L1Contracts contracts = L1Contracts.connect(provider.connect(time), PAYER, _ -> {})) {
      lightClient =
          Optional.of(
              contracts.deploy(
                  ContractCode.lightClient(genesis.hash(), epoch, oracle.signers(epoch).hash())));
    }
  }

  List<FinalizedState> settled() {
    return lightClient.map(it -> l1.latest().states(EthereumAddress.parse(it))).orElse(List.of());
  }

  void count(Enum<?> what) {
    universe.note(what.name());
  }

  void log(String line) {
    journal.accept(universe.time.nowNanos() / 1_000_000 + " ms: " + line);
  }
}
