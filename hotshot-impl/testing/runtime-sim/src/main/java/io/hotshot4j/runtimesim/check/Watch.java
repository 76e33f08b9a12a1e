package io.hotshot4j.runtimesim.check;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DaCertificate;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.StatementType;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.DaCertified;
import io.hotshot4j.core.message.DaVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.ViewMessage;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessageCodec;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.kit.Fault;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.plan.Succession;
import io.hotshot4j.sim.check.AgreementChecker;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.storage.internal.Disk;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * All checkers. What a node says is looked at where it leaves, as bytes; what it holds, in the
 * bytes that would survive the loss of power in that very moment; what it decides, in the
 * application.
 */
public final class Watch {
  private static final String DURABILITY = "durability";
  private static final double SUBSET_CHECKS = 0.02;

  private final WireCodec codec;
  private final UnaryOperator<Disk> disks;
  private final Dice dice;
  private final BooleanSupplier altered;
  private final AgreementChecker agreement = new AgreementChecker();
  private final BoundaryWatch boundary;
  private final DeliveryWatch delivery;
  private final RepeatWatch repeats;
  private final List<PublicKey> keys;
  private final BitSet tampered = new BitSet();
  private final BitSet wiped = new BitSet();
  private final BitSet repaired = new BitSet();
  private final BitSet vouched = new BitSet();
  private final BitSet signed = new BitSet();
  private final List<Set<Statement>> checked = new ArrayList<>();
  private final Map<Long, Block> blocks = new HashMap<>();
  private final Leaf[] applied;
  private final long[] reported;
  private long statements;
  private long restored;

  /** For a network whose members do not change. */
  public Watch(
      Genesis genesis,
      QuorumScheme quorums,
      WireCodec codec,
      Universe universe,
      UnaryOperator<Disk> disks,
      Dice dice) {
    this(
        genesis,
        genesis.committee().members().stream().map(Member::key).toList(),
        Optional.empty(),
        quorums,
        codec,
        universe,
        disks,
        dice);
  }

  /** With a verifier of its own: the nodes' may be broken. */
  public Watch(
      Genesis genesis,
      List<PublicKey> keys,
      Optional<Succession> succession,
      QuorumScheme quorums,
      WireCodec codec,
      Universe universe,
      UnaryOperator<Disk> disks,
      Dice dice) {
    this.disks = disks;
    int nodes = keys.size();
    this.codec = codec;
    this.dice = dice;
    boundary = new BoundaryWatch(genesis, keys, succession, quorums, tampered, universe::note);
    altered = () -> universe.faults.has(Fault.BIT_FLIP) || universe.faults.has(Fault.TRUNCATION);
    delivery = new DeliveryWatch(nodes, genesis.availability().isDispersed(), altered);
    repeats = new RepeatWatch(codec);
    this.keys = List.copyOf(keys);
    reported = new long[nodes];
    applied = new Leaf[nodes];
    blocks.put(0L, genesis.block());
    for (int i = 0; i < nodes; i++) {
      checked.add(new HashSet<>());
    }
  }

  public DeliveryWatch delivery() {
    return delivery;
  }

  public RepeatWatch repeats() {
    return repeats;
  }

  public BoundaryWatch boundary() {
    return boundary;
  }

  /** The highest decided block. */
  public Block last() {
    return Objects.requireNonNull(blocks.get(height()));
  }

  Block decided(long height) {
    return Objects.requireNonNull(blocks.get(height));
  }

  /** Returns the application's state after a decided height. */
  public Hash stateAfter(long height) {
    return decided(height).header().stateCommitment();
  }

  /** Statements whose durability was checked. */
  public long statements() {
    return statements;
  }

  /** The height of the chain. */
  public long height() {
    return agreement.height();
  }

  /** Somebody has changed a node's disk; what it says and holds proves nothing any more. */
  public void onTampered(int node) {
    tampered.set(node);
    boundary.onTampered(node);
  }

  public boolean isTampered(int node) {
    return tampered.get(node);
  }

  /**
   * Whether a node has signed anything since it had to ask the others how far they are: until then
   * it counts among the faulty ones, as it does with a disk that somebody has changed.
   */
  public boolean isBack(int node, Platter platter) {
    if (tampered.get(node)) {
      return false;
    }
    return record(node, platter)
        .filter(record ->
            record.lastTimeoutView().isAfter(record.floor())
                || record.lastVote().filter(v -> v.view().isAfter(record.floor())).isPresent())
        .isPresent();
  }

  /** Whether the record of a node with a sound disk shows that the network has begun. */
  public boolean knowsOfStart(int node, Platter platter) {
    return !tampered.get(node)
        && record(node, platter).filter(record -> !record.knowsNoStart()).isPresent();
  }

  private Optional<SafetyRecord> record(int node, Platter platter) {
    return DurableImage.open(platter.durableCopy(), disks, "the disk of node " + node).safety();
  }

  /** Whether the key of a node has signed anything but reports. */
  public boolean hasSigned(int node) {
    return signed.get(node);
  }

  /** The operator of a node has emptied its storage: it may resume below what it has told of. */
  public void onEmptied(int node) {
    reported[node] = 0;
  }

  /** The operator of a node says that its key has never signed, so it needs no stored record. */
  public void onVouched(int node) {
    vouched.set(node);
  }

  /** A node has lost its disk. It must still not contradict what it signed before. */
  public void onWiped(int node) {
    wiped.set(node);
    vouched.clear(node);
    boundary.onWiped(node);
  }

  /** An operator repairs a node, which may therefore mark or discard its safety record. */
  public void onRepair(int node) {
    repaired.set(node);
  }

  public boolean isWiped(int node) {
    return wiped.get(node);
  }

  /**
   * The key of a node is used. A vote counts from when it was durable, for it stands from then on:
   * where the signer failed it is signed after the next start, maybe beside a later timeout.
   */
  public void onSigned(int node, Statement statement, Platter platter) {
    if (statement.type() == StatementType.READY) {
      onReady(node, statement, platter);
      return;
    }
    if (tampered.get(node)) {
      return;
    }
    EpochWatch epoch = boundary.onSigned(node, statement);
    int seat = epoch.seat(node);
    if (statement.type() == StatementType.REPORT) {
      return; // A report is about no view: it excludes no other.
    }
    if (statement.type() == StatementType.BLANK_REPORT) {
      if (!wiped.get(node)) {
        epoch.signatures.onDenied(seat);
      }
      return;
    }
    signed.set(node);
    if (statement.type() == StatementType.COMMIT) {
      String whose = "the disk of node " + node + ", which signs " + statement + ",";
      DurableImage.open(platter.durableCopy(), disks, whose).requireLock(statement, whose);
    }
    if (statement.type() == StatementType.TIMEOUT) {
      String whose = "the disk of node " + node + ", which signs " + statement + ",";
      SafetyRecord record = DurableImage.open(platter.durableCopy(), disks, whose).safety(whose);
      SigningDomain domain = statement.domain();
      View view = statement.view();
      record
          .lastVote()
          .filter(vote -> vote.view().equals(view) && record.epoch().equals(statement.epoch()))
          .map(vote -> Statement.vote(domain, record.epoch(), view, vote.leaf()))
          .ifPresent(vote -> epoch.signatures.onSigned(seat, vote));
      record
          .lastDaVote()
          .filter(vote -> vote.view().equals(view) && record.epoch().equals(statement.epoch()))
          .map(vote -> Statement.daVote(domain, record.epoch(), view, vote.payload(), vote.vid()))
          .ifPresent(vote -> epoch.signatures.onSigned(seat, vote));
    }
    epoch.signatures.onSigned(seat, statement);
  }

  /** A node that is ready must be able to sign in the next epoch, even after a loss of power. */
  private void onReady(int node, Statement statement, Platter platter) {
    boundary.onReady(node, statement);
    // A floor from the epoch that is ending can be void only if the announcement comes too late.
    Predicate<SafetyRecord> good =
        record -> record.epoch().next().equals(statement.epoch()) || boundary.isUsable(record);
    Violation.unless(
        tampered.get(node) || vouched.get(node) || record(node, platter).filter(good).isPresent(),
        DURABILITY,
        () -> "node " + node + " is ready for epoch " + statement.epoch() + " without a record");
  }

  /** Whether a node has a durable safety record that no end of an epoch has made void. */
  public boolean hasUsableRecord(int node, Platter platter) {
    return !tampered.get(node) && record(node, platter).filter(boundary::isUsable).isPresent();
  }

  /** The storage has taken the end of an epoch. */
  public void onEndKept(int node, EpochEnd end, Platter platter) {
    String whose = "the disk of node " + node + ", which has stored the " + end + ",";
    Violation.unless(
        tampered.get(node)
            || DurableImage.open(platter.durableCopy(), disks, whose)
                .latest()
                .equals(end.epoch().next()),
        DURABILITY,
        () -> whose + " may lose it");
  }

  // ---------------------------------------------------------------- what leaves

  /** A frame is about to leave a node. */
  public void onFrame(int node, ByteBuffer frame, Platter platter) {
    if (tampered.get(node)) {
      return;
    }
    Message message;
    try {
      if (EpochChangeMessageCodec.holdsOne(Bytes.wrap(frame))) {
        EpochChangeMessageCodec.decode(Bytes.wrap(frame));
        // An altered frame may claim another epoch, and its receiver then asks for the ends.
        Violation.unless(
            boundary.succession().isPresent() || altered.getAsBoolean(),
            "wire",
            () -> "node " + node + " sent a frame about epochs although nothing changes");
        return;
      }
      message = codec.decode(Bytes.wrap(frame));
    } catch (DecodeException e) {
      throw new Violation(
          "wire", "node " + node + " sent a frame that cannot be decoded: " + e.getMessage());
    }
    switch (message) {
      case Proposal proposal -> {
        EpochWatch epoch = boundary.of(proposal.block().leaf().epoch());
        boundary.onProposed(proposal.block());
        epoch.certificates.onBelieved(proposal.justify());
        proposal.timeoutCertificate().ifPresent(epoch.certificates::onBelieved);
        onSent(node, message, proposal.statement(epoch.membership.domain()), platter);
      }
      case Timeout timeout -> {
        EpochWatch epoch = boundary.of(timeout.epoch());
        epoch.certificates.onBelieved(timeout.highQc());
        timeout.timeoutCertificate().ifPresent(epoch.certificates::onBelieved);
        if (timeout.signer() == epoch.seat(node)) {
          onSent(node, message, timeout.statement(epoch.membership.domain()), platter);
        }
      }
      case Vote vote -> {
        EpochWatch epoch = boundary.of(vote.epoch());
        if (vote.signer() == epoch.seat(node)) {
          onSent(node, message, vote.statement(epoch.membership.domain()), platter);
        }
      }
      case DaVote vote ->
          onSent(
              node,
              message,
              vote.statement(boundary.of(vote.epoch()).membership.domain()),
              platter);
      case DaCertified certified -> {
        DaCertificate certificate = certified.certificate();
        boundary.of(certificate.epoch()).certificates.onBelieved(certificate);
      }
      case CommitVote _, Certificates _, PayloadMessage _, RequestMessage _, ResponseMessage _ -> {}
    }
  }

  private void onSent(int node, Message message, Statement statement, Platter platter) {
    if (checked.get(node).add(statement)) {
      statements++;
      Membership membership = boundary.of(statement.epoch()).membership;
      check(node, message, membership, platter.durableCopy());
      if (dice.chance(SUBSET_CHECKS)) {
        check(
            node,
            message,
            membership,
            Platter.of(platter.survivors(Platter.Loss.ANY_SUBSET, true, dice)));
      }
    }
  }

  private void check(int node, Message message, Membership membership, Platter files) {
    String whose = "the disk of node " + node + ", which sends " + message + ",";
    DurableImage image = DurableImage.open(files, disks, whose);
    Violation.unless(
        image.decided() >= membership.root().height().value()
            && image.latest().compareTo(membership.epoch()) >= 0,
        DURABILITY,
        () -> whose + " may lose the end of the previous epoch");
    SafetyRecord record = image.safety(whose);
    boolean said;
    switch (message) {
      case Vote vote -> {
        said =
            !vote.view().isAfter(record.lastVotedView())
                && record
                    .lastVote()
                    .filter(choice -> choice.view().equals(vote.view()))
                    .filter(choice -> !choice.leaf().equals(vote.leaf()))
                    .isEmpty();
        // A member repeats its last vote after a start, and may learn of decisions before it has
        // signed. Its block is then decided too or never will be, and nobody asks for it any more.
        Violation.unless(
            image.holds(vote.leaf())
                || vote.leaf().equals(membership.root().commitment())
                || image.hasPassed(vote.epoch(), vote.view()),
            DURABILITY,
            () -> whose + " may lose the block");
      }
      case Timeout timeout -> said = !timeout.view().isAfter(record.lastTimeoutView());
      case DaVote vote -> said = !vote.view().isAfter(record.lastDaVotedView());
      case Proposal proposal -> said = !proposal.view().isAfter(record.lastProposedView());
      case ViewMessage _, Certificates _, PayloadMessage _, RequestMessage _, ResponseMessage _ ->
          throw new IllegalArgumentException("not a signed statement: " + message);
    }
    Violation.unless(
        said && record.epoch().equals(membership.epoch()),
        DURABILITY,
        () -> whose + " has no durable record of it: " + record);
  }

  /** A machine has lost its power: what was durable is still there, or what came after it. */
  public void onPowerLost(int node, Map<String, byte[]> durable, Map<String, byte[]> found) {
    if (tampered.get(node) || durable.isEmpty()) {
      return;
    }
    String whose = "the disk of node " + node + ", which lost power,";
    DurableImage before = DurableImage.open(durable, UnaryOperator.identity(), whose);
    if (before.safety().isPresent()) {
      DurableImage after = DurableImage.open(found, disks, whose);
      if (after.safety().isPresent() || !repaired.get(node)) {
        after.requireAllOf(before, whose);
      }
    }
  }

  // ---------------------------------------------------------------- what is decided

  /** The application of a node is asked where it stands. */
  public void onStart(int node, long lastDecided, long kept) {
    if (tampered.get(node)) {
      return;
    }
    Violation.unless(
        lastDecided >= reported[node],
        DURABILITY,
        () ->
            "node %s reported height %s but resumed at %s"
                .formatted(node, reported[node], lastDecided));
    Block last = blocks.get(kept);
    Violation.unless(
        last != null, "chain", () -> "node " + node + " resumed at the undecided height " + kept);
    if (last != null) {
      applied[node] = last.leaf();
    }
    delivery.onStart(node, kept);
  }

  /**
   * The application of a node has the state after a block in place of the blocks up to it. From now
   * on no start may resume below: whatever ends the node, the next one finishes what was begun.
   */
  public void onRestored(int node, Block block) {
    if (tampered.get(node)) {
      return;
    }
    long height = block.height().value();
    Block decided = blocks.get(height);
    Violation.unless(
        decided != null && decided.leaf().equals(block.leaf()),
        "chain",
        () -> "node " + node + " restored the state after " + block + ", which was not decided");
    applied[node] = block.leaf();
    delivery.onRestored(node, height);
    reported[node] = Math.max(reported[node], height);
    restored++;
  }

  /** How often an application took a state in place of blocks. */
  public long restored() {
    return restored;
  }

  /** The application of a node is given a block. */
  public void onDecided(int node, DecidedBlock block, Platter platter) {
    onHeader(node, block.block(), block.proof(), platter);
    onPayload(node, block.height().value(), block.payload());
  }

  /** The application of a node is given a block without its payload. */
  public void onHeader(int node, Block block, CommitProof proof, Platter platter) {
    if (tampered.get(node)) {
      return;
    }
    long height = block.height().value();
    blocks.putIfAbsent(height, block);
    agreement.onDecided(node, block);
    EpochWatch epoch = boundary.onDecided(node, block);
    epoch.chain.onStarted(node, applied[node]);
    epoch.chain.onDecided(node, new Effect.Decided(block, proof));
    applied[node] = block.leaf();
    epoch.certificates.onBelieved(proof);
    delivery.onDecided(node, height);
    boundary.requireNamed(block, Objects.requireNonNull(blocks.get(height - 1)));
    if (height > reported[node]
        && (block.header().end().isPresent() || dice.chance(SUBSET_CHECKS))) {
      String whose = "the disk of node " + node + ", which reports height " + height + ",";
      DurableImage image = DurableImage.open(platter.durableCopy(), disks, whose);
      Violation.unless(image.decided() >= height, DURABILITY, () -> whose + " may lose it");
    }
    reported[node] = Math.max(reported[node], height);
  }

  /** The application of a node is given the payload of a decided block. */
  public void onPayload(int node, long height, Payload payload) {
    if (tampered.get(node)) {
      return;
    }
    Block block = blocks.get(height);
    Violation.unless(
        block != null && block.header().payloadCommitment().equals(payload.merkleRoot()),
        "delivery",
        () -> "node " + node + " delivered a payload that is not that of height " + height);
    delivery.onPayload(
        height,
        payload,
        (transaction, other) ->
            onRepeat(transaction, Math.min(height, other), decided(Math.max(height, other))));
  }

  private void onRepeat(Transaction transaction, long earlier, Block block) {
    int leader = keys.indexOf(boundary.history().at(block.height()).leader(block.view()).key());
    if (!tampered.get(leader)) {
      repeats.onRepeat(leader, block, transaction, earlier);
    }
  }
}
