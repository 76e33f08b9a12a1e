package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.runtime.internal.NoApplication;
import io.hotshot4j.runtime.internal.event.StepTimer;
import io.hotshot4j.runtime.internal.lane.SystemScheduling;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.util.function.Consumer;

/** The surroundings of a part that is tested alone. */
public final class Contexts {
  private Contexts() {}

  public static NodeContext of(
      Genesis genesis, KeyPair key, ConsensusStorage storage, Consumer<Throwable> onFailure) {
    Transport transport = MemoryNetwork.create().endpoint(key.publicKey().toPeerId());
    NodeComponents components =
        new NodeComponents(
            genesis,
            Ed25519.suite(key),
            transport,
            storage,
            new NoApplication(),
            NodeOptions.defaults());
    var scheduling = new SystemScheduling("test");
    var lifecycle = new Lifecycle(scheduling);
    var _ = lifecycle.failure().whenComplete((_, cause) -> onFailure.accept(cause));
    return NodeContext.open(
        components, scheduling, lifecycle, new StepTimer("test", scheduling::nanoTime));
  }
}
