package io.hotshot4j.runtimesim.committee;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.sim.kit.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The decided chain and its true settlement tree. A block is void if the {@link Forger} has made it
 * so, whatever the nodes conclude.
 */
final class Oracle {
  private static final Hash NO_PAYLOAD = new CanonicalWriter(0).sha256();

  private final World world;
  private final List<Block> chain = new ArrayList<>();
  private final List<Membership> epochs = new ArrayList<>();
  private final List<Hash> entries = new ArrayList<>();
  private final List<BlockTree> trees = new ArrayList<>(List.of(BlockTree.EMPTY));

  Oracle(World world, Genesis genesis) {
    this.world = world;
    epochs.add(Membership.of(genesis));
    append(genesis.block());
  }

  /** Returns whether the block is new. */
  boolean onDecided(Block block) {
    Optional<Block> known = block(block.height().value());
    Violation.unless(
        known.map(block::equals).orElseGet(() -> block.leaf().isChildOf(chain.getLast().leaf())),
        "fork",
        () -> block + " is not in the chain");
    if (known.isEmpty()) {
      append(block);
    }
    return known.isEmpty();
  }

  private void append(Block block) {
    Hash entry = latest().hasSettlementTree() ? settled(block).commitment() : Hash.ZERO;
    trees.add(trees.get(chain.size()).append(entry));
    entries.add(entry);
    chain.add(block);
    if (block.header().end().isPresent()) {
      epochs.add(latest().next(block));
    }
  }

  long height() {
    return chain.size() - 1L;
  }

  Optional<Block> block(long height) {
    return height < chain.size() ? Optional.of(chain.get((int) height)) : Optional.empty();
  }

  Membership latest() {
    return epochs.getLast();
  }

  Optional<Membership> membership(Epoch epoch) {
    return epochs.stream().filter(it -> it.epoch().equals(epoch)).findFirst();
  }

  Defect defect(Block block) {
    Forger.Forged forged = world.forger.byLeaf.get(block.commitment());
    return forged == null ? Defect.NONE : forged.defect();
  }

  boolean isVoid(Block block) {
    return defect(block) != Defect.NONE;
  }

  /** Returns the height of the last void block of version 3, or 0. */
  long lastVoid() {
    return chain.stream()
        .filter(this::isVoid)
        .mapToLong(it -> it.height().value())
        .filter(it -> !entry(it).equals(Hash.ZERO))
        .max()
        .orElse(0);
  }

  Block settled(Block block) {
    if (!isVoid(block)) {
      return block;
    }
    BlockHeader full = block.header();
    var empty =
        new BlockHeader(
            NO_PAYLOAD,
            0,
            0,
            Hash.ZERO,
            full.timestampMillis(),
            full.stateCommitment(),
            full.application());
    Leaf leaf = block.leaf();
    return new Block(
        new Leaf(leaf.view(), leaf.epoch(), leaf.height(), leaf.parent(), empty.commitment()),
        empty);
  }

  Hash entry(long height) {
    return entries.get((int) height);
  }

  Hash rootBelow(long height) {
    return trees.get((int) height).root();
  }

  FinalizedState state(long height) {
    Block block = block(height).orElseThrow();
    Epoch epoch = block.leaf().epoch();
    Epoch next = block.header().end().isPresent() ? epoch.next() : epoch;
    return new FinalizedState(
        epoch.value(),
        height,
        entry(height),
        rootBelow(height),
        block.header().timestampMillis(),
        next.value(),
        signers(next).hash());
  }

  EthereumCommittee signers(Epoch epoch) {
    Committee committee = membership(epoch).orElseThrow().committee();
    SortedMap<EthereumAddress, Long> stakes = new TreeMap<>();
    for (Site site : world.sites) {
      committee
          .indexOf(site.key())
          .ifPresent(i -> stakes.put(site.ethereum.address(), committee.member(i).stake()));
    }
    return new EthereumCommittee(stakes);
  }
}
