package io.hotshot4j.runtimesim.scale;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.runtime.HotShot;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtimesim.kit.NodeClock;
import io.hotshot4j.runtimesim.kit.SimScheduling;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** One process of a member, with default options and an application that accepts every block. */
final class RelayedNode implements Application {
  private final LargeNetwork network;
  private final MemoryStorage storage;
  private final SimScheduling threads;
  private final Relay.Client transport;
  private @Nullable HotShotNode engine;
  final PublicKey key;

  /** Whether the node stays connected but sends nothing. */
  boolean isMute;

  /** Whether the node's builds never complete. */
  boolean hangsInBuild;

  boolean isKilled;

  RelayedNode(LargeNetwork network, PublicKey key, MemoryStorage storage) {
    this.network = network;
    this.key = key;
    this.storage = storage;
    Dice dice = network.dice;
    NodeClock clock = new NodeClock(network.universe, dice.split());
    threads = new SimScheduling(network.universe, dice.split(), clock, 0);
    transport = new Link();
    var free = new FreeSignatures(key);
    threads.onHostThread(
        "start",
        () -> {
          engine =
              HotShot.node(network.genesis)
                  .crypto(new CryptoSuite(free, free, free))
                  .transport(transport)
                  .application(this)
                  .storage(storage)
                  .blockSpacing(LargeNetwork.SEQUENCER_SPACING)
                  .start();
          engine.termination().thenAccept(end -> network.universe.found("fatal", "" + end, null));
        });
  }

  private final class Link extends Relay.Client implements Scheduling.Source {
    Link() {
      network.relay.super(key.toPeerId());
    }

    @Override
    public SendResult send(PeerId to, ByteBuffer frame) {
      return isMute ? SendResult.SENT : super.send(to, frame);
    }

    @Override
    public SendResult broadcast(Topic topic, ByteBuffer frame) {
      return isMute ? SendResult.SENT : super.broadcast(topic, frame);
    }

    @Override
    public Scheduling scheduling() {
      return threads;
    }
  }

  Optional<HotShotNode> engine() {
    return Optional.ofNullable(engine);
  }

  void kill() {
    isKilled = true;
    engine = null;
    threads.kill();
    transport.close();
    storage.close();
  }

  /** Starts another process on the storage of this one, which has been killed. */
  RelayedNode successor() {
    return new RelayedNode(network, key, storage);
  }

  @Override
  public BlockHeight onStart(BlockHeight lastDecided) {
    return lastDecided;
  }

  @Override
  public Optional<Committee> committee(StateRef after) {
    return network.named;
  }

  @Override
  public CompletionStage<BlockDraft> build(BuildContext context) {
    return hangsInBuild ? new CompletableFuture<>() : Application.super.build(context);
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    return CompletableFuture.completedStage(Verdict.accept(block.parentState()));
  }

  @Override
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    network.onDecided(block);
    return CompletableFuture.allOf();
  }
}
