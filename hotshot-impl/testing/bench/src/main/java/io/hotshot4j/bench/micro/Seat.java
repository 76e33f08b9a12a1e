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
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.RangeRequest;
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
final class Seat implements Effect.Visitor {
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
    if (message instanceof DaProposal payload) {
      take(
          new Input.PayloadAvailable(
              payload.view(), Hash.of(payload.payload().toByteArray()), Hash.ZERO));
    } else if (message instanceof BlockRequest request) {
      Library.block(disk, request.leaf()).ifPresent(block -> network.send(index, from, block));
    } else if (message instanceof RangeRequest request) {
      network.send(index, from, Library.range(disk, request.from(), BLOCKS_PER_RANGE));
    } else if (network.verifier.check(from, message) instanceof Verification.Passed passed) {
      take(new Input.Received(passed.message()));
    } else {
      throw new IllegalStateException("A replica sent an invalid message: " + message);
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
      effects.forEach(effect -> effect.accept(this));
    }
    busy = false;
  }

  @Override
  public void onAttest(Effect.Attest effect) {
    Statement statement = effect.statement().statement(config.genesis().domain());
    Message message = effect.statement().signed(Members.sign(key, statement));
    transmit(effect.to(), message);
    take(new Input.Attested(message));
  }

  @Override
  public void onReturn(Effect.Return effect) {
    take(new Input.Returned());
  }

  @Override
  public void onSend(Effect.Send effect) {
    transmit(effect.to(), effect.message());
  }

  private void transmit(Recipients to, Message message) {
    if (to instanceof Recipients.Only only) {
      network.send(index, only.peer(), message);
    } else {
      network.broadcast(index, message);
    }
  }

  /** The core never reads a payload, so its commitment stands for it. */
  @Override
  public void onDisseminate(Effect.Disseminate effect) {
    network.broadcast(
        index, new DaProposal(effect.view(), Bytes.wrap(effect.payload().toByteArray())));
  }

  @Override
  public void onStoreBlock(Effect.StoreBlock effect) {
    disk.append(effect.block(), Payload.EMPTY, effect.justify());
  }

  @Override
  public void onBuild(Effect.Build effect) {
    take(
        new Input.Built(
            effect.view(),
            effect.parent().commitment(),
            Members.header(effect.view(), network.transactions)));
  }

  @Override
  public void onValidate(Effect.Validate effect) {
    take(new Input.Validated(effect.block().commitment(), true));
  }

  @Override
  public void onDecide(Effect.Decide effect) {
    for (Effect.Decided decided : effect.blocks()) {
      disk.append(new SimDisk.Final(decided.block().commitment(), decided.proof()));
    }
  }

  @Override
  public void onSetTimer(Effect.SetTimer effect) {
    // Scenes fire timers themselves.
  }

  @Override
  public void onCancelTimer(Effect.CancelTimer effect) {
    // Scenes fire timers themselves.
  }

  @Override
  public void onRedeliver(Effect.Redeliver effect) {
    take(effect.input());
  }

  @Override
  public void onNextProposer(Effect.NextProposer effect) {
    // There is no pool.
  }

  @Override
  public void onTrace(Effect.Trace effect) {
    // It is on the tape.
  }
}
