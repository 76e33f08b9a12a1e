package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.StatementType;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.settlement.EthereumStatus.Cause;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.sim.check.LimitsChecker;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.state.internal.wire.L1EntryCodec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Knows the true chain and the true L1, and checks the nodes and the bridge against them. */
final class Audit {
  private static final Set<StatementType> ONCE_IN_A_VIEW =
      Set.of(StatementType.PROPOSAL, StatementType.VOTE, StatementType.COMMIT);

  private static final long MAX_BLOCKS = 10_000;

  final LimitsChecker limits;
  private final World world;
  private final NavigableMap<Long, DecidedBlock> chain = new TreeMap<>();
  private final List<Membership> epochs = new ArrayList<>();
  private final Map<List<?>, Bytes> signed = new HashMap<>();

  /** Decided blocks that were on no disk at some time. */
  private final Set<Hash> destroyed = new HashSet<>();

  /** The height up to which blocks survived that. */
  private long survived;

  Audit(World world) {
    this.world = world;
    epochs.add(Membership.of(world.genesis));
    limits = new LimitsChecker(world.genesis, world::count);
  }

  Membership membership() {
    return epochs.getLast();
  }

  Committee committee() {
    return membership().committee();
  }

  /** Returns the current committee, and the former ones whose end is not final on L1. */
  Stream<Committee> neededCommittees() {
    List<FinalizedState> states = world.l1.finalizedLedger().states(world.bridge);
    long settled = states.isEmpty() ? 0 : states.getLast().nextEpoch();
    return epochs.stream().filter(it -> it.epoch().value() >= settled).map(Membership::committee);
  }

  long height() {
    return chain.isEmpty() ? 0 : chain.lastKey();
  }

  Block block(long height) {
    return Objects.requireNonNull(chain.get(height)).block();
  }

  void onSigned(Site site, Statement it) {
    if (ONCE_IN_A_VIEW.contains(it.type())) {
      Bytes first = signed.putIfAbsent(List.of(site, it.type(), it.epoch(), it.view()), it.body());
      Violation.unless(
          first == null || first.equals(it.body()),
          "signed twice",
          () -> "%s signs a second %s in view %s".formatted(site, it.type(), it.view()));
    }
  }

  void onDecided(Site site, DecidedBlock decided) {
    Block block = decided.block();
    long height = block.height().value();
    site.decidedHeight = Math.max(site.decidedHeight, height);
    DecidedBlock first = chain.putIfAbsent(height, decided);
    Violation.unless(
        has(height, block.commitment())
            && (!chain.containsKey(height - 1) || has(height - 1, block.leaf().parent())),
        "fork",
        () -> "%s decides another chain at height %s".formatted(site, height));
    if (first == null) {
      world.universe.trace.add(block.commitment().hashCode());
      checkMessages(decided);
      limits.onDecided(block);
      Violation.unless(
          height < MAX_BLOCKS,
          "busy chain",
          () -> "the nodes have decided " + height + " blocks, far more than the users need");
      if (membership().isEndedBy(block)) {
        epochs.add(membership().next(block));
        world.log(
            "epoch %s begins after height %s with %s"
                .formatted(
                    membership().epoch(),
                    height,
                    world.sites.stream().filter(Site::isMember).toList()));
      }
    }
  }

  private boolean has(long height, Hash leaf) {
    DecidedBlock known = chain.get(height);
    return known != null && known.block().commitment().equals(leaf);
  }

  private void checkMessages(DecidedBlock block) {
    List<L1Message> messages = messagesOf(block);
    if (!messages.isEmpty()) {
      long before =
          chain.headMap(block.height().value()).values().stream()
              .mapToLong(it -> messagesOf(it).size())
              .sum();
      List<L1Message> due =
          world.l1.finalizedLedger().messages(world.bridge).stream()
              .skip(before)
              .limit(messages.size())
              .toList();
      Violation.unless(
          messages.equals(due),
          "messages",
          () -> "block %s delivers %s instead of %s".formatted(block.height(), messages, due));
    }
  }

  /** Checks a message that a node reports as stuck, because a refund would hide a wrong report. */
  void checkIsBad(long index) {
    Violation.unless(
        world.l1.latest().messages(world.bridge).stream()
            .anyMatch(it ->
                it.index() == index && it.data().equals(world.workload.badDeposit().orElseThrow())),
        "messages",
        () -> "a node asks its operator to fail the good message " + index);
  }

  List<DecidedBlock> blocksWith(Predicate<L1Message> message) {
    return chain.values().stream().filter(it -> messagesOf(it).stream().anyMatch(message)).toList();
  }

  private static List<L1Message> messagesOf(DecidedBlock block) {
    try {
      return L1EntryCodec.entry(block.transactions())
          .map(it -> it.batch().messages())
          .orElse(List.of());
    } catch (DecodeException e) {
      throw new Violation("messages", "block " + block.height() + " has a malformed entry: " + e);
    }
  }

  /** Records that no disk has the blocks above a height. Only those may be decided differently. */
  void onDestroyedAbove(long height) {
    Map<Long, DecidedBlock> above = chain.tailMap(height, false);
    above.values().forEach(it -> destroyed.add(it.block().commitment()));
    above.clear();
    survived = height;
  }

  /** Returns a test of whether the chain still has all blocks that are decided now. */
  BooleanSupplier survival() {
    Optional<DecidedBlock> last = Optional.ofNullable(chain.get(height()));
    return () -> last.stream().allMatch(it -> has(it.height().value(), it.block().commitment()));
  }

  /** Returns whether L1 has a state whose block no node has, so that the rollup must halt. */
  boolean lacksSettledBlocks() {
    return !destroyed.isEmpty() && foreignStates().anyMatch(it -> destroyed.contains(it.leaf()));
  }

  private Stream<FinalizedState> foreignStates() {
    return world.l1.latest().states(world.bridge).stream()
        .filter(it -> !has(it.height(), it.leaf()));
  }

  /** Checks that no new block has been decided since the loss, and that the members say why. */
  void checkHalted() {
    for (DecidedBlock it : chain.tailMap(survived, false).values()) {
      Violation.unless(
          destroyed.contains(it.block().commitment()),
          "second history",
          () -> "settled blocks are lost, but the nodes have decided a new block " + it.height());
    }
    for (Site site : world.members()) {
      Violation.unless(
          !site.isReady() && site.reports(Cause.SIGNING_HELD),
          "silent halt",
          () -> site + " does not report that settled blocks are lost");
    }
  }

  void checkSettledStates() {
    Violation.unless(
        foreignStates().findAny().isEmpty(),
        "second history",
        () -> "L1 has states that are not in the chain: " + foreignStates().toList());
  }
}
