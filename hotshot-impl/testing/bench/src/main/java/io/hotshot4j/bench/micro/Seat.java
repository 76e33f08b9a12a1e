package io.hotshot4j.bench.micro;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.core.Recovered;
import io.hotshot4j.core.Replica;
import io.hotshot4j.core.ReplicaConfig;
import io.hotshot4j.core.TimerKind;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.ViewMessage;
import io.hotshot4j.core.tree.PayloadKey;
import io.hotshot4j.core.verify.Verification;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.sim.disk.SimDisk;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.sim.world.Library;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * One replica of a {@link RecordedNetwork}. Its inputs are recorded, and its effects take no time.
 */
final class Seat {
  private static final int BLOCKS_PER_RANGE = 16;

  final ReplicaConfig config;
  final Recovered recovered;
  final List<Moment> tape = new ArrayList<>();
  private final RecordedNetwork network;
  private final int index;
  private final KeyPair key;
  private final Replica replica;
  private final Deque<Input> inputs = new ArrayDeque<>();
  private final SimDisk disk;
  private long now;
  private boolean busy;

  Seat(RecordedNetwork network, int index, KeyPair key, ReplicaConfig config, Recovered recovered) {
    this.network = network;
    this.index = index;
    this.key = key;
    this.config = config;
    this.recovered = recovered;
    replica = new Replica(config, recovered);
    disk = new SimDisk(new VirtualTime(), recovered.record());
  }

  PeerId peer() {
    return key.publicKey().toPeerId();
  }

  /** Time passes, and a timer is due whatever it was set to. */
  void fire(TimerKind timer, long nanos) {
    now += nanos;
    take(new Input.TimerFired(timer));
  }

  void receive(PeerId from, Message message) {
    switch (message) {
      case DaProposal payload ->
          take(
              new Input.PayloadAvailable(
                  payload.view(),
                  Hash.of(payload.payload().toByteArray()),
                  Hash.ZERO,
                  PayloadKey.ANY,
                  PayloadKey.ANY));
      case BlockRequest request ->
          Library.block(disk, request.leaf()).ifPresent(block -> network.send(index, from, block));
      case RangeRequest request ->
          network.send(index, from, Library.range(disk, request.from(), BLOCKS_PER_RANGE));
      case ViewMessage _, Certificates _, PayloadMessage _, RequestMessage _, ResponseMessage _ -> {
        if (network.verifier.check(from, message) instanceof Verification.Passed passed) {
          take(new Input.Received(passed.message()));
        } else {
          throw new IllegalStateException("A replica sent an invalid message: " + message);
        }
      }
    }
  }

  /** Processes an input, and then the inputs that its effects cause. */
  void take(Input input) {
    inputs.add(input);
    if (busy) {
      return;
    }
    busy = true;
    for (Input next = inputs.poll(); next != null; next = inputs.poll()) {
      long view = replica.status().view().value();
      List<Effect> effects = replica.step(now, next);
      tape.add(new Moment(now, next, view, effects));
      effects.forEach(this::execute);
    }
    busy = false;
  }

  private void execute(Effect effect) {
    switch (effect) {
      case Effect.Attest attest -> onAttest(attest);
      case Effect.Return _ -> take(new Input.Returned());
      case Effect.Send send -> transmit(send.to(), send.message());
      case Effect.Disseminate payload -> onDisseminate(payload);
      case Effect.StoreBlock store -> disk.append(store.block(), Payload.EMPTY, store.justify());
      case Effect.Build build -> onBuild(build);
      case Effect.Validate validate ->
          take(new Input.Validated(validate.block().commitment(), true));
      case Effect.Decide decide -> onDecide(decide);
      case Effect.Redeliver again -> take(again.input());
      case Effect.Halt halt -> throw new IllegalStateException("A replica halted: " + halt);
      // Scenes fire timers themselves.
      case Effect.SetTimer _, Effect.CancelTimer _ -> {}
      // There is no pool.
      case Effect.NextProposer _ -> {}
      // It is on the tape.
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

  private void onAttest(Effect.Attest effect) {
    Statement statement = effect.statement().statement(config.genesis().domain());
    Message message = effect.statement().signed(Members.sign(key, statement));
    transmit(effect.to(), message);
    take(new Input.Attested(message));
  }

  private void transmit(Recipients to, Message message) {
    if (to instanceof Recipients.Only only) {
      network.send(index, only.peer(), message);
    } else {
      network.broadcast(index, message);
    }
  }

  /** The core never reads a payload, so its commitment stands for it. */
  private void onDisseminate(Effect.Disseminate effect) {
    network.broadcast(
        index, new DaProposal(effect.view(), Bytes.wrap(effect.payload().toByteArray())));
  }

  private void onBuild(Effect.Build effect) {
    take(
        new Input.Built(
            effect.view(),
            effect.parent().commitment(),
            Members.header(effect.view(), network.transactions)));
  }

  private void onDecide(Effect.Decide effect) {
    for (Effect.Decided decided : effect.blocks()) {
      disk.append(new SimDisk.Final(decided.block().commitment(), decided.proof()));
    }
  }
}
