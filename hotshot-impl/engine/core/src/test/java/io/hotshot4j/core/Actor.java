package io.hotshot4j.core;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.verify.Verification;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One replica of a {@link Stage}; what it does is told in words. */
final class Actor {
  private static final long HOUR_NANOS = 3_600_000_000_000L;

  final int index;
  final PublicKey key;
  final List<Effect.Decided> decided = new ArrayList<>();

  /** The blocks its application was asked about, and whether the clock counted. */
  final Map<String, Boolean> judgedByClock = new LinkedHashMap<>();

  private final Stage stage;
  private final Map<Hash, BlockResponse> stored = new LinkedHashMap<>();
  private final Deque<Input> inputs = new ArrayDeque<>();
  private Optional<SafetyRecord> record = Optional.empty();
  private SafetyGuard guard;
  private Optional<Effect.Build> wanted = Optional.empty();
  private long now;
  boolean alive;
  boolean stopped;
  Replica replica;

  Actor(Stage stage, int index, PublicKey key) {
    this.stage = stage;
    this.index = index;
    this.key = key;
    guard = new SafetyGuard(SafetyRecord.initial(stage.genesis.quorumCertificate()));
    replica = create();
  }

  PeerId peer() {
    return key.toPeerId();
  }

  long view() {
    return replica.status().view().value();
  }

  private Replica create() {
    SafetyRecord safe = record.orElse(SafetyRecord.initial(stage.genesis.quorumCertificate()));
    guard = new SafetyGuard(safe);
    Block last = decided.isEmpty() ? stage.genesis.block() : decided.getLast().block();
    List<Recovered.Undecided> undecided =
        stored.values().stream()
            .filter(block -> block.block().view().isAfter(last.view()))
            .sorted(Comparator.comparing(block -> block.block().view()))
            .map(block -> new Recovered.Undecided(block.block(), block.justify(), true))
            .toList();
    return new Replica(
        ReplicaConfig.of(
                Membership.of(stage.genesis),
                key,
                true,
                Fixture.fastTiming()
                    .withProposeTimes(java.time.Duration.ZERO, java.time.Duration.ZERO),
                stage.crypto)
            .withRules(stage.rules),
        new Recovered(
            safe,
            last,
            decided.isEmpty() ? Optional.empty() : Optional.of(decided.getLast().proof()),
            undecided,
            Optional.empty()));
  }

  void start() {
    alive = true;
    replica = create();
    wanted = Optional.empty();
    input(new Input.Started());
    for (Actor other : stage.actors) {
      if (other != this) {
        input(new Input.PeerChanged(other.peer(), true));
      }
    }
  }

  void crash() {
    alive = false;
    inputs.clear();
    stage.tell(Stage.letter(index) + " crashes");
  }

  /** The timer of its view ends. */
  void fire() {
    now += HOUR_NANOS;
    input(new Input.TimerFired(TimerKind.VIEW));
  }

  /** The timer for what it misses ends. */
  void fetch() {
    now += HOUR_NANOS;
    input(new Input.TimerFired(TimerKind.FETCH));
  }

  /** What it said in this view is said again. */
  void repeat() {
    now += HOUR_NANOS;
    input(new Input.TimerFired(TimerKind.RESEND));
  }

  /** It has something to build on and is told to. */
  void propose(String name) {
    Effect.Build build =
        wanted.orElseThrow(
            () -> new IllegalStateException(Stage.letter(index) + " has nothing to propose"));
    wanted = Optional.empty();
    var header = TraceFormatter.header(stage.genesis, name);
    stage.name(
        name,
        Block.extending(
            build.parent().leaf(), build.view(), io.hotshot4j.api.types.Epoch.FIRST, header));
    input(new Input.Built(build.view(), build.parent().commitment(), header));
  }

  void receive(Actor from, Message message) {
    if (!alive || stopped) {
      return;
    }
    if (message instanceof BlockRequest request) {
      BlockResponse block = stored.get(request.leaf());
      if (block != null) {
        stage.transmit(index, Recipients.only(from.peer()), block);
      }
    } else if (message instanceof RangeRequest request) {
      stage.transmit(
          index,
          Recipients.only(from.peer()),
          Fixture.range(decided, (int) request.from().value()));
    } else if (stage.verifier.check(from.peer(), message) instanceof Verification.Passed passed) {
      input(new Input.Received(passed.message()));
    } else {
      tell("rejects " + TraceFormatter.of(message, stage::name));
    }
  }

  private void input(Input first) {
    inputs.add(first);
    while (!inputs.isEmpty() && alive && !stopped) {
      try {
        replica.step(now, inputs.remove()).forEach(this::execute);
      } catch (IllegalStateException _) { // Failure policy: a node that sees a fork stops.
        stopped = true;
        tell("stops: it has seen a fork");
      }
    }
  }

  private void tell(String what) {
    stage.tell(Stage.letter(index) + " " + what);
  }

  private void execute(Effect effect) {
    switch (effect) {
      case Effect.Attest attest -> onAttest(attest);
      case Effect.Return _ -> throw new AssertionError("nobody loses its record here");
      case Effect.Send send -> onSend(send);
      case Effect.Disseminate _ -> throw new AssertionError("every block is empty here");
      case Effect.StoreBlock store -> onStoreBlock(store);
      case Effect.Build build -> onBuild(build);
      case Effect.Validate validate -> onValidate(validate);
      case Effect.Decide decide -> onDecide(decide);
      case Effect.Redeliver again -> inputs.add(again.input());
      case Effect.Trace trace -> onTrace(trace);
      // Timers are fired by the script.
      case Effect.SetTimer _, Effect.CancelTimer _ -> {}
      // There are no transactions.
      case Effect.NextProposer _ -> {}
      // The script tells no story about these.
      case Effect.SeekSnapshot _,
          Effect.TrustQc _,
          Effect.EnterView _,
          Effect.StandBack _,
          Effect.Overdue _,
          Effect.Overrun _,
          Effect.Halt _,
          Effect.EndEpoch _ -> {}
    }
  }

  private void onAttest(Effect.Attest effect) {
    if (stage.guarded) {
      guard
          .objection(effect.after(), effect.statement())
          .ifPresent(what -> {
            throw new AssertionError(Stage.letter(index) + ": " + what);
          });
    }
    record = Optional.of(effect.after());
    Message message =
        effect
            .statement()
            .signed(ToyCrypto.sign(key, effect.statement().statement(stage.genesis.domain())));
    tell("signs " + TraceFormatter.of(message, stage::name));
    stage.transmit(index, effect.to(), message);
    inputs.add(new Input.Attested(message));
  }

  private void onSend(Effect.Send effect) {
    String to =
        effect.to() instanceof Recipients.Only only
            ? stage.actors.stream()
                .filter(other -> other.peer().equals(only.peer()))
                .map(other -> Stage.letter(other.index))
                .findFirst()
                .orElseThrow()
            : "everyone";
    tell("sends " + to + " " + TraceFormatter.of(effect.message(), stage::name));
    stage.transmit(index, effect.to(), effect.message());
  }

  private void onStoreBlock(Effect.StoreBlock effect) {
    QuorumCertificate justify = effect.justify().orElse(stage.genesis.quorumCertificate());
    stored.put(
        effect.block().commitment(), new BlockResponse(effect.block(), justify, Bytes.EMPTY));
  }

  private void onBuild(Effect.Build effect) {
    wanted = Optional.of(effect);
    tell("may build on " + stage.name(effect.parent().commitment()));
  }

  private void onValidate(Effect.Validate effect) {
    judgedByClock.put(stage.name(effect.block().commitment()), effect.checkClock());
    inputs.add(new Input.Validated(effect.block().commitment(), true));
  }

  private void onDecide(Effect.Decide effect) {
    decided.addAll(effect.blocks());
    for (Effect.Decided each : effect.blocks()) {
      tell(
          "decides "
              + stage.name(each.block().commitment())
              + (each.proof().commitCertificate().isPresent() ? " by CC(" : " by QC(")
              + stage.name(each.proof().childQc().leaf())
              + ")");
    }
  }

  private void onTrace(Effect.Trace effect) {
    if (effect.event() instanceof TraceEvent.ViewEntered entered) {
      tell("enters view " + entered.view() + " by " + entered.reason());
    } else if (effect.event() instanceof TraceEvent.QcFormed formed) {
      stage.keep(formed.qc());
    } else if (effect.event() instanceof TraceEvent.TcFormed formed) {
      stage.keep(formed.tc());
    } else if (effect.event() instanceof TraceEvent.NotVoted not) {
      tell("does not vote for " + stage.name(not.leaf()) + ": " + not.why());
    } else if (effect.event() instanceof TraceEvent.Equivocation two) {
      tell(
          "sees "
              + Stage.letter(two.member())
              + " equivocate: "
              + TraceFormatter.of(two.first(), stage::name)
              + ", "
              + TraceFormatter.of(two.second(), stage::name));
    }
  }
}
