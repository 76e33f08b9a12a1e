package io.hotshot4j.explore;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.core.Recovered;
import io.hotshot4j.core.Replica;
import io.hotshot4j.core.ReplicaConfig;
import io.hotshot4j.core.TimerKind;
import io.hotshot4j.core.internal.MessageEpochLookup;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.ViewMessage;
import io.hotshot4j.core.rules.LeaderSchedule;
import io.hotshot4j.core.rules.Ruleset;
import io.hotshot4j.core.rules.Thresholds;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.Unsigned;
import io.hotshot4j.core.verify.CertificateVerifier;
import io.hotshot4j.core.verify.MessageVerifier;
import io.hotshot4j.core.verify.Verification;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.transport.PeerId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Takes a state as the moment from which the network is perfect and the Byzantine member dead: what
 * was on its way is lost, every message from now on arrives after a millisecond. The honest
 * members, real replicas with their records, must decide a new block. If a change is due, that must
 * be a block of the next epoch, and this class does what the runtime does at a boundary.
 */
final class Revival {
  private static final long PATIENCE_NANOS = 400_000L * VirtualTime.MILLI;
  private static final Timing TIMING =
      Timing.defaults()
          .withViewTimeout(Duration.ofSeconds(1))
          .withProposeTimes(Duration.ZERO, Duration.ZERO);

  private final Mutant mutant;
  private final View oldView;
  private final Optional<NextEpoch> due;
  private final KeyedHashes crypto = new KeyedHashes();
  private final VirtualTime time = new VirtualTime();
  private final List<Survivor> survivors = new ArrayList<>();
  private final Map<Hash, BlockResponse> blocks = new HashMap<>();
  private final Map<Membership, MessageVerifier> verifiers = new HashMap<>();

  /**
   * Creates a network without nodes.
   *
   * @param oldView a block is new if its view is higher
   * @param certified the blocks that any node can fetch
   * @param due the change that the application asks for
   */
  Revival(
      Mutant mutant, View oldView, List<Recovered.Undecided> certified, Optional<NextEpoch> due) {
    this.mutant = mutant;
    this.oldView = oldView;
    this.due = due;
    certified.forEach(each -> serve(each.block(), each.justify()));
  }

  /** Adds an honest node. It has the {@code end} of the first epoch if it starts in the second. */
  void add(
      PublicKey key,
      Membership membership,
      Optional<SafetyRecord> record,
      Ruleset rules,
      List<Recovered.Undecided> stored,
      Optional<EpochEnd> end) {
    // Its vote helps nobody: the leader may have shown a different leaf to each of them.
    Hash unknown = Sha256.hash(key.encoded());
    Optional<SafetyRecord> lonely =
        record.map(
            kept -> kept.lastVote().map(vote -> kept.withVote(vote.view(), unknown)).orElse(kept));
    survivors.add(
        new Survivor(key, membership, mutant.guard(lonely, membership), rules, stored, end));
  }

  /** How many milliseconds it takes until all members have decided a new block, if they ever do. */
  Optional<Long> millisToDecide() {
    survivors.forEach(Survivor::start);
    while (time.runNext() && time.nowNanos() < PATIENCE_NANOS) {
      if (survivors.stream().allMatch(survivor -> survivor.decidedNew || !survivor.stays)) {
        return Optional.of(time.nowNanos() / VirtualTime.MILLI);
      }
    }
    return Optional.empty();
  }

  private void serve(Block block, QuorumCertificate justify) {
    blocks.put(block.commitment(), new BlockResponse(block, justify, Bytes.EMPTY));
  }

  private MessageVerifier verifier(Membership membership) {
    return new MessageVerifier(
        membership,
        LeaderSchedule.of(membership),
        crypto,
        new CertificateVerifier(membership, Thresholds.of(membership.committee()), crypto.quorums),
        (_, _) -> true);
  }

  /** V7: the honest members of the next committee, a quorum, can all sign in the next epoch. */
  private boolean mayEnd() {
    return mutant == Mutant.NOBODY_IS_READY
        || survivors.stream().allMatch(survivor -> !survivor.stays || survivor.isReady());
  }

  private static Set<PeerId> peers(Stream<PublicKey> keys) {
    return keys.map(PublicKey::toPeerId).collect(Collectors.toCollection(TreeSet::new));
  }

  private final class Survivor {
    private final PublicKey key;
    private final SafetyGuard guard;
    private final Map<TimerKind, Long> timers = new EnumMap<>(TimerKind.class);

    /** Whether it is in the committee that has to decide. */
    private final boolean stays;

    private Membership membership;
    private Replica replica;

    /** The end of the first epoch, once this node has begun the second. */
    private Optional<EpochEnd> end;

    private boolean decidedNew;

    Survivor(
        PublicKey key,
        Membership membership,
        SafetyGuard guard,
        Ruleset rules,
        List<Recovered.Undecided> stored,
        Optional<EpochEnd> end) {
      this.key = key;
      this.membership = membership;
      this.guard = guard;
      this.end = end;
      stays = due.map(next -> next.committee().indexOf(key).isPresent()).orElse(true);
      replica = newReplica(rules, stored);
    }

    private Replica newReplica(Ruleset rules, List<Recovered.Undecided> stored) {
      BlockHeight decided = membership.root().height();
      return new Replica(
          ReplicaConfig.of(
                  membership, key, guard.maySignIn(membership.epoch()), TIMING, crypto.quorums)
              .withRules(rules),
          mutant.recovered(
              membership,
              guard,
              stored.stream().filter(each -> each.block().height().isAfter(decided)).toList()));
    }

    void start() {
      input(new Input.Started());
      others().forEach(other -> input(new Input.PeerChanged(other.key.toPeerId(), true)));
      if (end.isEmpty() && due.isPresent()) {
        Stream<PublicKey> named = due.get().committee().members().stream().map(Member::key);
        execute(replica.step(time.nowNanos(), new Input.MembersNamed(peers(named))));
      }
      if (replica.status().record().highQc().equals(membership.rootCertificate())) {
        others().forEach(this::tellEnd);
      }
    }

    private void beginNextEpoch() {
      Replica previous = replica;
      end = previous.end();
      Block root = end.orElseThrow().block();
      membership = membership.next(root);
      guard.enter(membership, _ -> root.view());
      timers.clear();
      replica = newReplica(mutant.rules(membership), List.of());
      execute(replica.step(time.nowNanos(), new Input.EpochBegun(previous)));
      start();
    }

    private void tellEnd(Survivor other) {
      if (end.isPresent() && mutant != Mutant.NOBODY_TELLS_THE_END) {
        EpochEnd known = end.get();
        time.after(VirtualTime.MILLI, () -> other.receive(known));
      }
    }

    private void receive(EpochEnd received) {
      if (end.isEmpty()) {
        Set<PeerId> present = peers(others().map(other -> other.key));
        execute(
            replica.step(
                time.nowNanos(),
                new Input.EndReceived(received, received.next().committee(), present)));
      }
    }

    private boolean isReady() {
      return guard.hasRecord() && replica.status().view().isAfter(guard.record().floor());
    }

    private Stream<Survivor> others() {
      return survivors.stream().filter(other -> other != this);
    }

    private void input(Input input) {
      execute(replica.step(time.nowNanos(), input));
    }

    private void execute(List<Effect> effects) {
      effects.forEach(this::execute);
    }

    /** Schedules an action for the current replica; a later one does not get it. */
    private void later(long nanos, Runnable action) {
      Replica current = replica;
      time.after(
          nanos,
          () -> {
            if (replica == current) {
              action.run();
            }
          });
    }

    private void transmit(Recipients to, Message message) {
      for (Survivor other : survivors) {
        boolean addressed =
            !(to instanceof Recipients.Only only) || only.peer().equals(other.key.toPeerId());
        if (addressed && other != this) {
          time.after(VirtualTime.MILLI, () -> other.receive(this, message));
        }
      }
    }

    private void receive(Survivor from, Message message) {
      if (!MessageEpochLookup.of(message, membership.epoch()).equals(membership.epoch())) {
        tellEnd(from);
        from.tellEnd(this); // This node has asked for it.
        return;
      }
      switch (message) {
        case BlockRequest request -> {
          BlockResponse block = blocks.get(request.leaf());
          if (block != null) {
            transmit(Recipients.only(from.key.toPeerId()), block);
          }
        }
        case RangeRequest _ -> {}
        case ViewMessage _,
            Certificates _,
            PayloadMessage _,
            RequestMessage _,
            ResponseMessage _ -> {
          MessageVerifier verifier = verifiers.computeIfAbsent(membership, Revival.this::verifier);
          if (!(verifier.check(from.key.toPeerId(), message)
              instanceof Verification.Passed passed)) {
            throw new IllegalStateException(
                "an honest member's message does not verify: " + message);
          }
          input(new Input.Received(passed.message()));
        }
      }
    }

    private void require(Optional<String> objection) {
      if (objection.isPresent() && mutant == Mutant.NONE) {
        throw new IllegalStateException("the guard objects: " + objection.get());
      }
    }

    private void execute(Effect effect) {
      switch (effect) {
        case Effect.Attest attest -> onAttest(attest);
        case Effect.Return back -> onReturn(back);
        case Effect.Send send -> transmit(send.to(), send.message());
        case Effect.StoreBlock store ->
            store.justify().ifPresent(justify -> serve(store.block(), justify));
        case Effect.Build build -> onBuild(build);
        case Effect.Validate validate ->
            later(0, () -> input(new Input.Validated(validate.block().commitment(), true)));
        case Effect.Decide decide -> onDecide(decide);
        case Effect.Redeliver again -> later(0, () -> input(again.input()));
        case Effect.SetTimer set -> onSetTimer(set);
        case Effect.CancelTimer cancel -> timers.remove(cancel.timer());
        case Effect.Halt halt -> onHalt(halt);
        // Every block is empty.
        case Effect.Disseminate _ -> {}
        // There are no transactions.
        case Effect.NextProposer _ -> {}
        // The decide alone counts.
        case Effect.Trace _ -> {}
        // Only the runtime has a use for these.
        case Effect.SeekSnapshot _,
            Effect.TrustQc _,
            Effect.EnterView _,
            Effect.StandBack _,
            Effect.Overdue _,
            Effect.Overrun _,
            Effect.EndEpoch _ -> {}
      }
    }

    private void onHalt(Effect.Halt halt) {
      if (!Evidence.mayHaveInvented(halt, membership.committee(), key)) {
        throw new IllegalStateException("an honest member halts: " + halt);
      }
    }

    private void onAttest(Effect.Attest effect) {
      Unsigned statement = effect.statement();
      require(guard.objection(effect.after(), statement));
      Message message =
          statement.signed(KeyedHashes.sign(key, statement.statement(membership.domain())));
      transmit(effect.to(), message);
      later(0, () -> input(new Input.Attested(message)));
    }

    private void onReturn(Effect.Return effect) {
      Committee committee = membership.committee();
      int seat = committee.indexOf(key).orElse(-1);
      require(guard.objectionToReturn(effect.after(), effect.reports(), committee, seat));
      later(0, () -> input(new Input.Returned()));
    }

    private void onBuild(Effect.Build effect) {
      BlockHeader ordinary = membership.genesis().header();
      BlockHeader header =
          due.filter(_ -> end.isEmpty() && mayEnd()).map(ordinary::ending).orElse(ordinary);
      later(0, () -> input(new Input.Built(effect.view(), effect.parent().commitment(), header)));
    }

    private void onDecide(Effect.Decide effect) {
      for (Effect.Decided decided : effect.blocks()) {
        Block block = decided.block();
        decidedNew |= block.view().isAfter(oldView) && due.isPresent() == end.isPresent();
        if (membership.isEndedBy(block)) {
          later(0, this::beginNextEpoch);
        }
      }
    }

    private void onSetTimer(Effect.SetTimer effect) {
      timers.put(effect.timer(), effect.atNanos());
      later(
          Math.max(0, effect.atNanos() - time.nowNanos()),
          () -> {
            if (timers.remove(effect.timer(), effect.atNanos())) {
              input(new Input.TimerFired(effect.timer()));
            }
          });
    }
  }
}
