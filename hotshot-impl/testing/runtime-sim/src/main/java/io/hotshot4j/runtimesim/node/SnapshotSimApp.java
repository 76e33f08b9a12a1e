package io.hotshot4j.runtimesim.node;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.sim.kit.Dice;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The same state machine for nodes that forget old blocks. */
final class SnapshotSimApp extends SimApp implements SnapshotApplication {
  SnapshotSimApp(World world, Dice dice, Database database, Witness witness) {
    super(world, dice, database, witness);
  }

  @Override
  public CompletionStage<Bytes> snapshot(DecidedBlock at) {
    return CompletableFuture.completedStage(Bytes.wrap(database.last().toByteArray()));
  }

  @Override
  public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) {
    return Optional.of(Hash.of(snapshot.toByteArray()));
  }

  @Override
  public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
    Hash state = Hash.of(snapshot.toByteArray());
    if (state.equals(at.header().stateCommitment())) {
      database.begin(at.height().value(), state);
      witness.onRestored(at);
    }
    return CompletableFuture.completedStage(state);
  }
}
