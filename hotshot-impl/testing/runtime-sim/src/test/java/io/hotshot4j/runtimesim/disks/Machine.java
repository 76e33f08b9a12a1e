package io.hotshot4j.runtimesim.disks;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.runtime.NextStart;
import io.hotshot4j.runtimesim.internal.host.SimHost;
import io.hotshot4j.runtimesim.node.Host;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** A member's machine. Every start has the same, default settings. */
final class Machine implements NodeExtension {
  final SimHost host;

  /** An earlier copy of the data directory, such as a disk snapshot. */
  Optional<Path> copy = Optional.empty();

  /** Whether the directory comes from such a copy, and the operator has not rejoined it yet. */
  boolean isCopy;

  private final String name;
  private final Genesis genesis;
  private final Audit audit;
  private final Mutant mutant;
  private Optional<Node> node = Optional.empty();
  private Consumer<NextStart> lastAction = _ -> {};

  Machine(String name, SimHost host, Genesis genesis, Audit audit, Mutant mutant) {
    this.name = name;
    this.host = host;
    this.genesis = genesis;
    this.audit = audit;
    this.mutant = mutant;
  }

  PublicKey key() {
    return host.key().publicKey();
  }

  Optional<HotShotNode> engine() {
    return node.filter(_ -> host.isUp()).map(Node::engine);
  }

  boolean isReady() {
    return engine().filter(it -> Host.isReadyOrRemoved(it.readiness())).isPresent();
  }

  String detail() {
    return engine().map(it -> it.readiness().detail()).orElse("stopped");
  }

  /** Starts the node, after stopping it if it runs. */
  void start() {
    host.stop();
    if (mutant == Mutant.ACTION_STAYS_SET) {
      prepare(lastAction);
    }
    node =
        host.start(boot ->
            boot.signer(audit::watching)
                .node()
                .genesis(genesis)
                .application(_ -> audit)
                .with(this)
                .start());
  }

  /** Stops the node and makes a call. Returns the reason if that is refused. */
  Optional<String> prepare(Consumer<NextStart> action) {
    host.stop();
    lastAction = action;
    try {
      action.accept(host.home().nextStart());
      return Optional.empty();
    } catch (HotShotException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public ConsensusStorage wrapStorage(NodeRun run, ConsensusStorage storage) {
    return new ForwardingStorage(storage) {
      @Override
      public boolean hasNewKey(boolean isFirstJvm) {
        return mutant == Mutant.EVERY_KEY_IS_NEW || super.hasNewKey(isFirstJvm);
      }
    };
  }

  @Override
  public String toString() {
    return name;
  }
}
