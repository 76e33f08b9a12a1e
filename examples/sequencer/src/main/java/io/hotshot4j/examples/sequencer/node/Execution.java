package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.ManagedApplication;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.examples.sequencer.http.ExecutionApi;
import io.hotshot4j.examples.sequencer.http.NodeGateway;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.query.Pruner;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Makes a {@link Sequencer} a node of an {@link ExecutedChain}: another application builds and
 * executes the payloads, and headers commit to its state instead of the Merkle tree of earlier
 * blocks. The node still provides transports, storage, queries and changes of members. It must use
 * the embedded query database. Implementations must be thread-safe.
 */
public interface Execution extends ExecutionApi, MeterBinder, AutoCloseable {
  /**
   * Returns how far the decided chain has consumed L1 messages, even if this node does not read L1
   * itself.
   */
  Optional<L1Position> l1Position();

  /**
   * Returns the application that executes blocks, once for each start of the consensus engine. It
   * must commit to payloads as a sequencer does, change its state commitment in exactly the blocks
   * that have a payload, validate the {@link L1Position} in headers and ignore the rest of their
   * application data, and resume at the last decided block. If the node prunes blocks, it must be a
   * {@code SnapshotApplication} whose snapshots are empty.
   *
   * @param rosters gives the members of an epoch, or empty if the node does not know them yet
   */
  ManagedApplication begin(NodeRun run, Function<Epoch, Optional<Roster>> rosters);

  /**
   * Gives the execution access to the query database of a node with a data directory, so that it
   * can copy data that must outlast pruning. Called once, before {@link #register}.
   *
   * @return the extensions that the node needs for those copies
   */
  default List<NodeExtension> keepIn(Path directory, Pruner pruner, NodeGateway node) {
    return List.of();
  }

  /** Logs a newly decided block. */
  void log(DecidedBlock block);

  /** Returns why blocks cannot be executed now, which makes the node unready. */
  Optional<String> trouble();

  /** Releases the execution's resources. Called after consensus has stopped for the last time. */
  @Override
  void close();
}
