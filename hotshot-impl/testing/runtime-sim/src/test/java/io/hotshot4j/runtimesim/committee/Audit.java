package io.hotshot4j.runtimesim.committee;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.ethereum.internal.types.TreeCertificate;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.MerklePath;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.node.members.ChainFormat;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.settlement.types.SettlementTree;
import io.hotshot4j.sim.check.LimitsChecker;
import io.hotshot4j.sim.kit.Violation;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the limits, and D1 and D2 by comparing what honest nodes and L1 show with the {@link
 * Oracle}.
 */
final class Audit {
  /** Only approvals and seats make the data after a header's L1 position longer than this. */
  private static final int MAX_WITHOUT_CHANGE = 200;

  private record Sent(Site by, ByteBuffer frame) {}

  final LimitsChecker limits;
  private final World world;
  private final Oracle oracle;
  private final Map<Long, Payload> payloads = new HashMap<>();
  private final Set<Sent> unchecked = new LinkedHashSet<>();
  private Optional<L1Position> position = Optional.empty();
  private boolean hasChange;
  private int signatures;

  Audit(World world) {
    this.world = world;
    oracle = world.oracle;
    limits = new LimitsChecker(world.genesis, world::count);
  }

  void onHeader(Block block) {
    boolean hasRules = oracle.latest().hasSettlementTree();
    if (!oracle.onDecided(block)) {
      return;
    }
    limits.onDecided(block);
    BlockHeader header = block.header();

    boolean isVoid = oracle.isVoid(block);
    boolean announces = L1Position.announcesEntry(header.application());
    world.log(
        "decided %s, %d bytes%s%s%s"
            .formatted(
                block,
                header.payloadLength(),
                isVoid ? ", void" : "",
                announces ? ", entry" : "",
                header.end().isPresent() ? ", end" : ""));
    Optional<L1Position> named = ChainFormat.l1Position(header).or(() -> position);
    Violation.unless(
        named.equals(position) || announces && !isVoid,
        "D2",
        () -> block + " moves the L1 position without delivering an entry");
    Violation.unless(
        !hasRules || header.end().isEmpty() || header.payloadLength() == 0,
        "D2",
        () -> block + " ends an epoch and has a payload");
    Violation.unless(
        named.map(L1Position::next).orElse(0L) <= world.inbox.messages.size(),
        "D2",
        () -> block + " moves the L1 position past the last message");
    position = named;

    boolean beginsChange =
        !hasChange
            && header.end().isEmpty()
            && L1Position.afterPrefix(header.application()).length() > MAX_WITHOUT_CHANGE;
    hasChange |= beginsChange;
    if (isVoid) {
      world.count(oracle.defect(block));
      if (beginsChange) {
        world.count(Event.CHANGE_IN_VOID_BLOCK);
      }
    }
  }

  /** Makes {@link #hasChange} wait for the next change. */
  void forgetChange() {
    hasChange = false;
  }

  boolean hasChange() {
    return hasChange;
  }

  void onPayload(Site site, long height, Payload payload) {
    Block block = oracle.block(height).orElseThrow();
    Violation.unless(
        NamespaceTree.of(payload)
            .commitment()
            .equals(oracle.settled(block).header().payloadCommitment()),
        "D1",
        () ->
            "%s has applied %s in %s, with the defect %s"
                .formatted(site, payload, block, oracle.defect(block)));
    payloads.put(height, payload);
  }

  void onSent(Site site, ByteBuffer frame) {
    int kind = Frames.settlementKind(frame);
    if (kind == Frames.SIGNED || kind == Frames.END_SIGNATURES || kind == Frames.SIGNED_END) {
      unchecked.add(new Sent(site, frame.duplicate()));
    }
    unchecked.removeIf(this::check);
  }

  /** Returns false if no node has applied the block yet. */
  private boolean check(Sent sent) {
    int kind = Frames.settlementKind(sent.frame());
    Optional<Block> block =
        kind == Frames.SIGNED
            ? oracle.block(Frames.height(sent.frame()))
            : oracle.membership(new Epoch(Frames.epoch(sent.frame())).next()).map(Membership::root);
    if (block.isEmpty()) {
      return false;
    }
    FinalizedState state = oracle.state(block.get().height().value());
    Bytes frame = Frames.bytes(sent.frame());
    // The signatures come last, and what precedes them is shorter than one. Signing is
    // deterministic.
    for (int at = frame.length() % EthereumSignature.LENGTH;
        at < frame.length();
        at += EthereumSignature.LENGTH) {
      Bytes signature = frame.slice(at, EthereumSignature.LENGTH);
      List<Site> signers = kind == Frames.SIGNED ? List.of(sent.by()) : world.sites;
      Violation.unless(
          !state.leaf().equals(Hash.ZERO)
              && signers.stream().anyMatch(it -> it.sign(state).encoded().equals(signature)),
          "D1",
          () -> sent.by() + " has signed a false state at height " + state.height());
      signatures++;
    }
    return true;
  }

  /** Checks all that a node's tree answers. */
  void checkTree(Site site, SettlementTree tree) {
    long until = Math.min(tree.size() - 1, oracle.height());
    for (long height = 0; height <= until; height++) {
      long at = height;
      Block block = oracle.block(at).orElseThrow();
      boolean mayLack = at < tree.first().orElse(Long.MAX_VALUE);
      Optional<Hash> root = Optional.of(oracle.rootBelow(until));
      Violation.unless(
          tree.settled(block).map(oracle.settled(block)::equals).orElse(mayLack)
              && tree.rootBelow(at).map(oracle.rootBelow(at)::equals).orElse(mayLack)
              && (at == until
                  || tree.path(at, until)
                      .map(it ->
                          MerklePath.root(BlockTree.leafHash(oracle.entry(at)), at, until, it)
                              .equals(root))
                      .orElse(mayLack)),
          "D1",
          () -> "the tree of " + site + " is wrong at height " + at);
    }
  }

  void checkCertificate(Bytes encoded, long height) throws DecodeException {
    TreeCertificate certificate = TreeCertificate.decode(encoded);
    Optional<String> objection = certificate.objectionOfClient(oracle.latest());
    Violation.unless(
        objection.isEmpty()
            && certificate.height() >= height
            && certificate.state().equals(oracle.state(certificate.height()).words()),
        "D1",
        () -> "a client's certificate for height %d is wrong: %s".formatted(height, objection));
  }

  /** Checks the states on L1, and that the chain has all of its messages once and in order. */
  void checkEnd() throws DecodeException {
    unchecked.removeIf(this::check);
    Violation.unless(
        signatures > 0 && unchecked.isEmpty(),
        "D1",
        () -> "nothing is signed, or an undecided block is");
    for (FinalizedState state : world.settled()) {
      Violation.unless(
          state.equals(oracle.state(state.height())), "D1", () -> "L1 has the false " + state);
    }
    List<L1Message> delivered = new ArrayList<>();
    for (long height = 1; height <= oracle.height(); height++) {
      List<Transaction> all = payloads.getOrDefault(height, Payload.EMPTY).transactions();
      for (Transaction entry : all.stream().filter(L1Entry::isIn).toList()) {
        if (L1Position.announcesEntry(oracle.block(height).orElseThrow().header().application())) {
          List<L1Message> messages = L1Entry.of(entry).batch().messages();
          messages.forEach(it -> checkCopy(it, all));
          delivered.addAll(messages);
        } else {
          world.count(Event.UNANNOUNCED_ENTRY_DECIDED);
        }
      }
    }
    Violation.unless(
        delivered.equals(world.inbox.messages),
        "D2",
        () ->
            "the chain's %d messages are not the %d of L1"
                .formatted(delivered.size(), world.inbox.messages.size()));
  }

  private static void checkCopy(L1Message message, List<Transaction> block) {
    Violation.unless(
        message.namespace() == L1Entry.NAMESPACE
            || block.contains(
                new NamespacedTransaction(message.namespace(), message.data()).toTransaction()),
        "D2",
        () -> "a block lacks the copy of " + message);
  }
}
