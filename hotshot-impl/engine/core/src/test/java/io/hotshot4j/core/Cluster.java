package io.hotshot4j.core;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.ShareRequest;
import io.hotshot4j.core.message.VidShare;
import io.hotshot4j.core.rules.LeaderSchedule;
import io.hotshot4j.core.rules.Ruleset;
import io.hotshot4j.core.rules.Thresholds;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.Unsigned;
import io.hotshot4j.core.safety.Unsigned.UnsignedReport;
import io.hotshot4j.core.tree.PayloadKey;
import io.hotshot4j.core.verify.CertificateVerifier;
import io.hotshot4j.core.verify.MessageVerifier;
import io.hotshot4j.core.verify.Verification;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

/**
 * Replicas on a network where every message takes a millisecond, under virtual time. Faults are
 * scripted by the test: what is dropped, who is dead, who restarts.
 */
final class Cluster extends Faults {
  static final long MILLI = Agenda.MILLI;

  final Genesis genesis;
  final Timing timing;
  final List<Node> nodes = new ArrayList<>();
  final Map<Hash, Payload> payloads = new HashMap<>();

  /** What a Byzantine member does with a message; by its index. */
  final Map<Integer, BiConsumer<Node, Message>> byzantine = new TreeMap<>();

  final Agenda agenda = new Agenda();
  private final MessageVerifier verifier;
  private final ToyCrypto crypto = new ToyCrypto();
  private final boolean dispersed;

  Cluster(int members, int observers, Timing timing) {
    this(members, observers, timing, Availability.ALL);
  }

  Cluster(int members, int observers, Timing timing, Availability availability) {
    this(LongStream.generate(() -> 1).limit(members).toArray(), observers, timing, availability);
  }

  Cluster(long[] stakes, int observers, Timing timing, Availability availability) {
    this(stakes, observers, timing, availability, 1);
  }

  Cluster(long[] stakes, int observers, Timing timing, Availability availability, int version) {
    List<PublicKey> keys = Fixture.keys("node-", stakes.length + observers);
    Genesis plain = Genesis.of(Fixture.committee(keys, stakes));
    this.genesis = plain.withAvailability(availability).withProtocolVersion(version);
    this.dispersed = availability.isDispersed();
    this.timing = timing;
    this.verifier =
        new MessageVerifier(
            Membership.of(genesis),
            LeaderSchedule.of(genesis),
            crypto,
            new CertificateVerifier(
                Membership.of(genesis), Thresholds.of(genesis.committee()), crypto),
            (_, _) -> true);
    for (PublicKey key : keys) {
      nodes.add(new Node(nodes.size(), key));
    }
  }

  void start() {
    nodes.stream().filter(node -> !byzantine.containsKey(node.index)).forEach(Node::start);
    for (Node node : nodes) {
      for (Node other : nodes) {
        if (other != node) {
          node.input(new Input.PeerChanged(other.peer(), true));
        }
      }
    }
  }

  /** Runs until a condition holds; fails after so many virtual milliseconds. */
  void runUntil(String what, BooleanSupplier condition, long millis) {
    if (!agenda.runUntil(condition, millis)) {
      List<?> statuses = nodes.stream().map(n -> n.replica.status()).toList();
      throw new AssertionError("%s not within %d ms: %s".formatted(what, millis, statuses));
    }
  }

  /** Runs for so many virtual milliseconds. */
  void run(long millis) {
    agenda.run(millis);
  }

  long now() {
    return agenda.now();
  }

  boolean isAccepted(Message message) {
    return verifier.check(node(0).peer(), message) instanceof Verification.Passed;
  }

  Node node(int index) {
    return nodes.get(index);
  }

  /** One replica and the world around it. */
  final class Node extends Foibles {
    final int index;
    final PublicKey key;
    final List<Effect.Decided> decided = new ArrayList<>();
    final List<TraceEvent> traces = new ArrayList<>();
    final List<Message> sent = new ArrayList<>();
    final List<Long> seeksAbove = new ArrayList<>();

    final Holdings holdings;
    private final Map<TimerKind, Long> timers = new TreeMap<>();
    private final Pool pool;
    private Optional<SafetyRecord> record = Optional.empty();
    private SafetyGuard guard;
    private int incarnation;

    /** Whether its record is gone and not come back to. */
    boolean recordLost;

    int rejected;
    boolean alive;
    Replica replica;

    Node(int index, PublicKey key) {
      this.index = index;
      this.key = key;
      this.holdings = new Holdings(dispersed, storesPayloads(), this::payloadOf);
      this.pool = new Pool(payloads, holdings, decided);
      this.guard = new SafetyGuard(SafetyRecord.initial(genesis.quorumCertificate()));
      this.replica = create();
    }

    PeerId peer() {
      return key.toPeerId();
    }

    View view() {
      return replica.status().view();
    }

    long height() {
      return replica.status().decided().height().value();
    }

    private Replica create() {
      Block last = decided.isEmpty() ? genesis.block() : decided.getLast().block();
      SafetyRecord safe = record.orElse(SafetyRecord.initial(genesis.quorumCertificate()));
      guard = recordLost ? SafetyGuard.withoutRecord(safe) : new SafetyGuard(safe);
      Ruleset rules = Ruleset.of(genesis.committee()).withCommitVotes();
      return replica(
          ReplicaConfig.of(
                  Membership.of(genesis), key, !recordLost, ownTiming.orElse(timing), crypto)
              .withRules(rules),
          new Recovered(
              safe,
              last,
              decided.isEmpty() ? Optional.empty() : Optional.of(decided.getLast().proof()),
              holdings.undecided(last.view()),
              recordLost ? Optional.of(nonce(incarnation)) : Optional.empty()));
    }

    /** What it asks with in one of its starts. */
    Hash nonce(int start) {
      return Fixture.hash("node " + index + " start " + start);
    }

    int starts() {
      return incarnation;
    }

    /** An older copy of its record takes the place of the one it has. */
    void rollBack(SafetyRecord older) {
      kill();
      record = Optional.of(older);
    }

    /** The disk is gone; it comes back with an empty one. */
    void wipe() {
      loseRecord();
      decided.clear();
      holdings.wipe();
    }

    /** Only the record is gone. */
    void loseRecord() {
      kill();
      record = Optional.empty();
      recordLost = true;
    }

    void start() {
      alive = true;
      input(new Input.Started());
    }

    void kill() {
      alive = false;
      incarnation++;
      timers.clear();
      holdings.forget();
      nodes.stream()
          .filter(other -> other.alive)
          .forEach(other -> other.input(new Input.PeerChanged(peer(), false)));
    }

    void restart() {
      replica = create();
      start();
      for (Node other : nodes) {
        if (other != this && other.alive) {
          other.input(new Input.PeerChanged(peer(), true));
          input(new Input.PeerChanged(other.peer(), true));
        }
      }
    }

    void submit(String text) {
      Transaction transaction = Transaction.ofUtf8(text);
      nodes.forEach(node -> node.pool.add(transaction));
      nodes.stream().filter(node -> node.alive).forEach(Node::announcePool);
    }

    private void announcePool() {
      input(new Input.PoolChanged(pending().size()));
    }

    private List<Transaction> pending() {
      return pool.waiting(replica.status().record().highQc().leaf(), view());
    }

    private Payload payloadOf(BlockResponse block) {
      return payloads.getOrDefault(block.block().header().payloadCommitment(), Payload.EMPTY);
    }

    void input(Input input) {
      if (alive) {
        for (Effect effect : replica.step(now(), input)) {
          execute(effect);
        }
      }
    }

    private void later(long delay, Runnable action) {
      int mine = incarnation;
      agenda.after(
          delay,
          () -> {
            if (alive && incarnation == mine) {
              action.run();
            }
          });
    }

    private void execute(Effect effect) {
      switch (effect) {
        case Effect.Attest attest -> onAttest(attest);
        case Effect.Return back -> onReturn(back);
        case Effect.Send send -> transmit(send.to(), send.message());
        case Effect.Disseminate payload -> onDisseminate(payload);
        case Effect.StoreBlock store -> onStoreBlock(store);
        case Effect.Build build -> onBuild(build);
        case Effect.Validate validate -> onValidate(validate);
        case Effect.Decide decide -> decided.addAll(decide.blocks());
        case Effect.SeekSnapshot seek -> seeksAbove.add(seek.decided().value());
        case Effect.Redeliver again -> later(0, () -> input(again.input()));
        case Effect.SetTimer set -> onSetTimer(set);
        case Effect.CancelTimer cancel -> timers.remove(cancel.timer());
        case Effect.Trace trace -> onTrace(trace);
        case Effect.Halt _ -> {
          if (diesForgetful) {
            alive = false;
            incarnation++;
          }
        }
        // The pool of this cluster is shared.
        case Effect.NextProposer _ -> {}
        // Only the runtime has a use for these.
        case Effect.TrustQc _,
            Effect.EnterView _,
            Effect.StandBack _,
            Effect.Overdue _,
            Effect.Overrun _,
            Effect.EndEpoch _ -> {}
      }
    }

    private void onAttest(Effect.Attest effect) {
      Optional<String> objection = guard.objection(effect.after(), effect.statement());
      if (objection.isPresent()) {
        throw new AssertionError("node " + index + ": " + objection.get());
      }
      Unsigned said = effect.statement();
      record = said instanceof UnsignedReport ? record : Optional.of(effect.after());
      Message message = said.signed(ToyCrypto.sign(key, said.statement(genesis.domain())));
      transmit(effect.to(), message);
      later(0, () -> input(new Input.Attested(message)));
    }

    private void onReturn(Effect.Return effect) {
      Optional<String> objection =
          guard.objectionToReturn(effect.after(), effect.reports(), genesis.committee(), index);
      if (objection.isPresent()) {
        throw new AssertionError("node " + index + ": " + objection.get());
      }
      if (diesReturning) {
        later(0, this::kill);
        return;
      }
      record = Optional.of(effect.after());
      recordLost = false;
      later(0, () -> input(new Input.Returned()));
    }

    private void transmit(Recipients to, Message message) {
      sent.add(message);
      for (Node other : nodes) {
        boolean addressed =
            to instanceof Recipients.Only only ? only.peer().equals(other.peer()) : other != this;
        if (addressed
            && !lost.test(index, other.index)
            && !messageLost.test(other.index, message)) {
          long delay = slow.test(message) && !byzantine.containsKey(other.index) ? slowMillis : 1;
          Message passed = cut.apply(message);
          long nanos = (delay + distance.applyAsLong(index, other.index)) * MILLI;
          agenda.after(nanos, () -> other.receive(peer(), passed));
        }
      }
    }

    /** Sends whatever a Byzantine member likes; the signature is as good as the key. */
    void forge(Node victim, Message message) {
      agenda.after(MILLI, () -> victim.receive(peer(), message));
    }

    private void receive(PeerId from, Message message) {
      Node sender =
          nodes.stream().filter(node -> node.peer().equals(from)).findFirst().orElseThrow();
      if (byzantine.containsKey(index)) {
        byzantine.get(index).accept(sender, message);
        return;
      }
      if (!alive) {
        return;
      }
      if (message instanceof BlockRequest request) {
        holdings
            .answer(request)
            .filter(block -> block.justify().leaf().equals(block.block().leaf().parent()))
            .ifPresent(block -> transmit(Recipients.only(sender.peer()), block));
      } else if (message instanceof ShareRequest request) {
        holdings
            .answer(request)
            .ifPresent(share -> transmit(Recipients.only(sender.peer()), share));
      } else if (message instanceof VidShare share) {
        if (share.member() == index) {
          hold(new Input.ShareAvailable(share.view(), share.vid()), share.vid());
        }
      } else if (message instanceof RangeRequest request) {
        transmit(
            Recipients.only(sender.peer()), Fixture.range(decided, (int) request.from().value()));
      } else {
        Verification checked = verifier.check(from, message);
        if (checked instanceof Verification.Passed passed) {
          if (message instanceof BlockResponse response && !response.payload().isEmpty()) {
            holdings.hold(response.block().header().vidCommitment());
          }
          input(new Input.Received(passed.message()));
        } else if (!byzantine.containsKey(sender.index)) {
          throw new AssertionError("node " + index + " rejects " + message);
        } else {
          rejected++;
        }
      }
    }

    private boolean storesPayloads() {
      return genesis.daCommittee().contains(genesis.committee().indexOf(key).orElse(-1));
    }

    private void hold(Input input, Hash vid) {
      if (alive) {
        holdings.hold(vid);
        input(input);
      }
    }

    private void disperse(Effect.Disseminate effect, Node other) {
      Hash vid = Fixture.vid(effect.payload());
      if (other.holdings.areWhole()) {
        other.hold(Fixture.available(effect.view(), payloads.get(effect.payload()), vid), vid);
      } else if (genesis.committee().indexOf(other.key).isPresent()) {
        other.hold(new Input.ShareAvailable(effect.view(), vid), vid);
      }
    }

    private void onDisseminate(Effect.Disseminate effect) {
      for (Node other : nodes) {
        if (other != this
            && !lost.test(index, other.index)
            && !payloadLost.test(index, other.index)) {
          agenda.after(
              MILLI,
              () -> {
                if (dispersed) {
                  disperse(effect, other);
                } else {
                  other.input(
                      new Input.PayloadAvailable(
                          effect.view(),
                          effect.payload(),
                          Hash.ZERO,
                          PayloadKey.ANY,
                          PayloadKey.ANY));
                }
              });
        }
      }
    }

    private void onStoreBlock(Effect.StoreBlock effect) {
      if (losesPayloads && effect.block().header().payloadLength() > 0) {
        later(0, () -> input(new Input.PayloadLost(effect.block().commitment())));
        return;
      }
      QuorumCertificate justify = effect.justify().orElse(genesis.quorumCertificate());
      holdings.store(effect.block(), justify);
      later(0, this::announcePool);
    }

    private void onBuild(Effect.Build effect) {
      Payload payload = Payload.of(pending());
      Hash commitment = payload.merkleRoot();
      payloads.put(commitment, payload);
      Hash vid = dispersed && !payload.encoded().isEmpty() ? Fixture.vid(commitment) : Hash.ZERO;
      holdings.hold(vid);
      BlockHeader built = header.apply(Fixture.header(payload, vid, Math.max(0, now() / MILLI)));
      Input done = new Input.Built(effect.view(), effect.parent().commitment(), built);
      later(buildMillis.applyAsLong(payload) * MILLI, () -> input(done));
    }

    private void onValidate(Effect.Validate effect) {
      boolean accept = accepted.test(index, effect.block());
      later(
          judgeMillis.applyAsLong(index) * MILLI,
          () -> input(new Input.Validated(effect.block().commitment(), accept)));
    }

    private void onSetTimer(Effect.SetTimer effect) {
      timers.put(effect.timer(), effect.atNanos());
      later(
          Math.max(0, effect.atNanos() - now()),
          () -> {
            Long set = timers.get(effect.timer());
            if (set != null && set == effect.atNanos()) {
              timers.remove(effect.timer());
              input(new Input.TimerFired(effect.timer()));
            }
          });
    }

    private void onTrace(Effect.Trace effect) {
      traces.add(effect.event());
      if (effect.event() instanceof TraceEvent.ViewEntered entered
          && entered.reason() != TraceEvent.EntryReason.QC) {
        later(0, this::announcePool);
      }
    }
  }
}
