package io.hotshot4j.node.members;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.MemberAddress;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.runtimesim.kit.Fault;
import io.hotshot4j.runtimesim.kit.NodeClock;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.net.SimNet;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Whole nodes in virtual time. Nodes 0 to 3 found the network, node 4 replaces node 0, and node 5
 * is an observer without L1. One member forges most of its blocks.
 */
final class L1Simulation implements AutoCloseable {
  static final int OBSERVER = 5;
  private static final long SECOND = 1_000 * VirtualTime.MILLI;

  final Dice dice;
  final Universe universe;
  final List<KeyPair> keys = IntStream.range(0, 6).mapToObj(Ed25519::insecureKeyPair).toList();
  final Genesis genesis = genesisOf(keys.subList(0, 4));
  final SimulatedInbox inbox = new SimulatedInbox(genesis, keys);
  final SimNet net;
  final List<L1Machine> machines;
  final TreeMap<Long, DecidedBlock> chain = new TreeMap<>();
  final Set<L1Forgery> forged = EnumSet.noneOf(L1Forgery.class);

  /** The number of finalized messages that the honest leader of a view could read. */
  final Map<View, Integer> available = new HashMap<>();

  private final int faulty;
  private int forgeries;

  L1Simulation(long seed) {
    dice = Dice.of(seed);
    universe = new Universe(dice.split(), null);
    universe.faults.only(List.of(), dice);
    net =
        new SimNet(
            universe, dice.split(), keys.stream().map(key -> key.publicKey().toPeerId()).toList());
    machines = IntStream.range(0, keys.size()).mapToObj(i -> new L1Machine(this, i)).toList();
    faulty = 1 + dice.below(3);
    forgeries = dice.below(L1Forgery.values().length);
  }

  Instant now() {
    return Instant.ofEpochMilli(
        NodeClock.EPOCH_MILLIS + universe.time.nowNanos() / VirtualTime.MILLI);
  }

  Committee committeeAfter(Block parent) {
    boolean isFirst =
        parent.leaf().epoch().value() == genesis.block().leaf().epoch().value()
            && parent.header().end().isEmpty();
    return isFirst
        ? genesis.committee()
        : Committee.ofEqualStake(Ed25519.publicKeys(keys.subList(1, 5)));
  }

  BlockDraft proposed(int leader, BuildContext context, BlockDraft draft) {
    if (leader != faulty) {
      available.put(context.view(), inbox.isDown ? 0 : inbox.messages.size());
      return draft;
    }
    for (L1Entry entry :
        inbox.issued.subList(Math.max(0, inbox.issued.size() - 1), inbox.issued.size())) {
      if (draft.payload().transactions().contains(entry.toTransaction())) {
        L1Forgery forgery = L1Forgery.values()[forgeries++ % L1Forgery.values().length];
        forged.add(forgery);
        return forgery.apply(draft, entry, inbox, committeeAfter(context.parent()), dice);
      }
    }
    return draft;
  }

  void decided(DecidedBlock block) {
    DecidedBlock known = chain.putIfAbsent(block.height().value(), block);
    if (known != null && !known.block().equals(block.block())) {
      universe.found("L1", "two blocks at height " + block.height(), null);
    }
  }

  void play() {
    machines.forEach(L1Machine::start);
    tick();
    for (int i = 0; i < 4; i++) {
      submit();
      runFor(SECOND / 2);
    }
    universe.faults.only(List.of(Fault.LOSS, Fault.DELAY, Fault.DUPLICATION), dice);
    disturb(8);
    replaceFounder();
    disturb(8);
    universe.faults.heal();
    net.heal();
    machines.forEach(L1Machine::start);
    inbox.isDown = false;
    inbox.sendSome(dice);
    awaitDelivery();
    machines.get(OBSERVER).wipe();
    machines.get(OBSERVER).start();
    inbox.sendSome(dice);
    awaitDelivery();
  }

  private void disturb(int rounds) {
    for (int i = 0; i < rounds; i++) {
      inbox.isDown = dice.chance(0.15);
      inbox.sendSome(dice);
      submit();
      if (dice.chance(0.3)) {
        for (L1Machine machine : dice.chance(0.2) ? machines : List.of(dice.pick(machines))) {
          machine.kill();
          universe.time.after(dice.between(0, SECOND), machine::start);
        }
      }
      runFor(dice.between(0, 2 * SECOND));
    }
  }

  private void replaceFounder() {
    Membership first = Membership.of(genesis);
    Change change =
        new Change(
            first.domain(),
            first.epoch(),
            first.committee(),
            1,
            now().plus(Duration.ofDays(1)),
            new Roster(keys.subList(1, 5).stream().map(Seat::of).toList()));
    for (KeyPair key : keys.subList(0, 3)) {
      change = change.approvedBy(Ed25519.signer(key));
    }
    for (int i = 0;
        chain.values().stream().noneMatch(it -> it.block().header().end().isPresent());
        i++) {
      assertTrue(i < 200, "the epoch does not end");
      Members holder = machines.getFirst().members;
      if (machines.getFirst().node != null
          && holder.committee().equals(Optional.of(first.committee()))) {
        holder.submit(change);
      }
      inbox.sendSome(dice);
      runFor(SECOND);
    }
  }

  /** Clients use the reserved namespace too, which only the observer admits, before activation. */
  private void submit() {
    for (long namespace : List.of(7L, 8L, L1Entry.NAMESPACE)) {
      HotShotNode node =
          (namespace == L1Entry.NAMESPACE ? machines.get(OBSERVER) : dice.pick(machines)).node;
      if (node != null) {
        var _ =
            node.submit(
                new NamespacedTransaction(namespace, SimulatedInbox.data(dice)).toTransaction());
      }
    }
  }

  /** Does the part of the followers and of the members' timer. */
  private void tick() {
    for (L1Machine machine : machines.subList(0, OBSERVER)) {
      if (machine.node != null && inbox.hasNews(machine.members.l1Position())) {
        machine.node.requestBlock();
      }
      machine.members.advance();
    }
    universe.time.after(SECOND / 10, this::tick);
  }

  /** Node 0 has left the committee, and need not follow the chain. */
  private void awaitDelivery() {
    Optional<L1Position> last = Optional.of(inbox.batch(inbox.messages.size()).position());
    BooleanSupplier done =
        () -> machines.stream().skip(1).allMatch(it -> it.members.l1Position().equals(last));
    for (int i = 0; i < 120 && !done.getAsBoolean(); i++) {
      runFor(SECOND);
    }
    assertTrue(
        done.getAsBoolean(),
        () ->
            last
                + " is not reached: "
                + machines.stream().map(it -> it.members.l1Position()).toList());
  }

  private void runFor(long nanos) {
    long end = universe.time.nowNanos() + nanos;
    while (universe.time.nowNanos() < end && universe.time.runNext()) {
      if (universe.violation().isPresent()) {
        throw universe.violation().get();
      }
    }
  }

  @Override
  public void close() {
    machines.forEach(L1Machine::kill);
  }

  private static Genesis genesisOf(List<KeyPair> members) {
    Committee committee = Committee.ofEqualStake(Ed25519.publicKeys(members));
    var addresses =
        members.stream()
            .map(key -> Optional.of(MemberAddress.of(key.publicKey(), key::deriveSecret)))
            .toList();
    return Genesis.of(committee)
        .withApplication(
            assertDoesNotThrow(() -> EthereumCommittee.genesisOf(committee, addresses)));
  }
}
