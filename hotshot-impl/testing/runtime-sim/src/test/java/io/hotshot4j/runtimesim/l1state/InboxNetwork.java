package io.hotshot4j.runtimesim.l1state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.runtimesim.kit.FakeSigner;
import io.hotshot4j.runtimesim.kit.NodeClock;
import io.hotshot4j.runtimesim.kit.PaddedSignatures;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.net.SimNet;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.FakeCrypto;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.state.StateRules;
import io.hotshot4j.state.internal.app.LocalInbox;
import io.hotshot4j.state.internal.wire.EntryForm;
import io.hotshot4j.state.request.Request;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Five nodes, of which four are members at a time, and their inbox. Node 1 is always a member. */
final class InboxNetwork implements AutoCloseable {
  static final long SECOND = 1_000 * VirtualTime.MILLI;

  final Dice dice;
  final Universe universe;
  final Genesis genesis;
  final NodeOptions options;
  final SimNet net;
  final LocalInbox inbox;
  final List<InboxNode> nodes = new ArrayList<>();
  final Set<Misdeed> rejected = EnumSet.noneOf(Misdeed.class);

  /** The decided blocks, by height. */
  final NavigableMap<Long, DecidedBlock> chain = new TreeMap<>();

  long sent;

  /** What the machine must have computed from the messages that do not throw. */
  long digest;

  private final Committee first;
  private final Committee second;
  private final Signer wallet;
  private final Map<Hash, Misdeed> forged = new HashMap<>();
  private final Map<Hash, L1Entry> latestEntryAt = new HashMap<>();
  private final List<String> violations = new ArrayList<>();
  private long sequence;
  private int misdeeds;

  InboxNetwork(long seed, NodeOptions options) {
    System.out.println("seed " + seed);
    this.options = options;
    dice = Dice.of(seed);
    universe = new Universe(dice.split(), null);
    universe.faults.only(List.of(), dice);
    FakeCrypto crypto = new FakeCrypto();
    List<PublicKey> keys = IntStream.range(0, 5).mapToObj(i -> crypto.createKey(i, dice)).toList();
    first = Committee.ofEqualStake(keys.subList(0, 4));
    second = Committee.ofEqualStake(keys.subList(1, 5));
    genesis = StateRules.second(Genesis.of(first)).withProtocolVersion(1 + (int) (seed % 2));
    wallet = new FakeSigner(crypto, crypto.createKey(5, dice));
    inbox =
        new LocalInbox(
            genesis, keys.stream().map(key -> PaddedSignatures.signer(crypto, key)).toList());
    net = new SimNet(universe, dice.split(), keys.stream().map(PublicKey::toPeerId).toList());
    for (PublicKey key : keys) {
      CryptoSuite suite = new CryptoSuite(new FakeSigner(crypto, key), crypto, crypto);
      nodes.add(new InboxNode(this, nodes.size(), suite, dice.split()));
    }
    nodes.forEach(InboxNode::start);
    askForBlocks();
  }

  /** As followers do. */
  private void askForBlocks() {
    nodes.stream()
        .filter(it -> it.delivered() < sent)
        .forEach(it -> it.engine.ifPresent(HotShotNode::requestBlock));
    universe.time.after(SECOND / 10, this::askForBlocks);
  }

  static long digest(long before, L1Message message) {
    return 31 * before + message.namespace() + message.gwei();
  }

  Committee otherThan(Committee current) {
    return current.equals(first) ? second : first;
  }

  void send(String data) {
    L1Message message =
        inbox.send(
            index ->
                new L1Message(index, Bytes.wrap(new byte[20]), index + 1, 0, Bytes.ofUtf8(data)));
    digest = data.equals("throw") ? digest : digest(digest, message);
    sent++;
  }

  Transaction request() {
    Instant expiry = Instant.ofEpochMilli(NodeClock.EPOCH_MILLIS).plus(Request.MAX_LIFETIME);
    return Transaction.of(
        Request.sign(genesis, wallet, sequence++, expiry, Transaction.ofUtf8("call")).encoded());
  }

  /** Returns a faulty leader's block, unless it has no messages to abuse. */
  Optional<BlockDraft> forge(BuildContext context, BlockStamp stamp) {
    L1Entry last = latestEntryAt.get(context.parent().commitment());
    if (last == null) {
      return Optional.empty();
    }
    long ends =
        context.parent().leaf().epoch().value()
            + (context.parent().header().end().isPresent() ? 1 : 0);
    Committee current = (ends - Epoch.FIRST.value()) % 2 == 0 ? first : second;
    Optional<L1Entry> due = inbox.entry(Optional.of(last.batch().position()), current);
    if (due.isEmpty() || due.get().batch().messages().size() < 2) {
      return Optional.empty();
    }
    Misdeed misdeed =
        stamp.end().isPresent()
            ? Misdeed.IN_AN_ENDING_BLOCK
            : Misdeed.values()[misdeeds++ % Misdeed.IN_AN_ENDING_BLOCK.ordinal()];
    Payload payload =
        Payload.of(
            misdeed.commit(
                new Misdeed.Means(inbox, due.get(), last, current, otherThan(current), request())));
    if (misdeed != Misdeed.OMIT) {
      forged.put(idOf(context.parent().commitment(), context.view(), payload), misdeed);
    }
    // The engine corrects the parent's commitment if the leader's own application accepts the
    // block.
    return Optional.of(
        new BlockDraft(payload, context.parent().header().stateCommitment(), Bytes.EMPTY));
  }

  private static Hash idOf(Hash parent, View view, Payload payload) {
    return new CanonicalWriter(72)
        .hash(parent)
        .i64(view.value())
        .hash(payload.merkleRoot())
        .sha256();
  }

  void onVerdict(ProposedBlock proposed, Verdict verdict) {
    Block block = proposed.block();
    Misdeed misdeed = forged.get(idOf(block.leaf().parent(), block.view(), proposed.payload()));
    if (misdeed != null && verdict instanceof Verdict.Accepted) {
      violations.add(misdeed + " is accepted in " + block);
    } else if (misdeed != null) {
      rejected.add(misdeed);
    } else {
      entryOf(proposed.payload())
          .or(() -> Optional.ofNullable(latestEntryAt.get(block.leaf().parent())))
          .ifPresent(entry -> latestEntryAt.put(block.commitment(), entry));
    }
  }

  static Optional<L1Entry> entryOf(Payload payload) {
    try {
      return EntryForm.entry(payload.transactions());
    } catch (DecodeException e) {
      throw new AssertionError(e);
    }
  }

  void onDecided(DecidedBlock block) {
    chain.putIfAbsent(block.height().value(), block);
  }

  /** Runs until a condition holds or the time is up, and returns whether it holds. */
  boolean runUntil(BooleanSupplier done, long nanos) {
    long deadline = universe.time.nowNanos() + nanos;
    while (!done.getAsBoolean() && universe.time.nowNanos() < deadline && universe.time.runNext()) {
      assertEquals(List.of(), violations);
    }
    assertEquals(Optional.empty(), universe.violation());
    return done.getAsBoolean();
  }

  void pass(long nanos) {
    runUntil(() -> false, nanos);
  }

  void requireAllDeliveredWithin(long nanos) {
    assertTrue(
        runUntil(() -> nodes.stream().allMatch(it -> it.delivered() == sent), nanos),
        () -> nodes.stream().map(InboxNode::delivered).toList() + " of " + sent);
    nodes.forEach(node -> assertEquals(digest, node.get("digest")));
  }

  @Override
  public void close() {
    nodes.forEach(node -> node.crash(false));
  }
}
