package io.hotshot4j.runtimesim.node;

import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.sim.kit.Dice;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The state machine for dispersed payloads: its state follows from the headers alone. */
final class DispersedSimApp extends SimApp implements DispersedApplication {
  DispersedSimApp(World world, Dice dice, Database database, Witness witness) {
    super(world, dice, database, witness);
  }

  @Override
  public CompletionStage<Verdict> validateHeader(Block block, StateRef parentState) {
    return validate(new ProposedBlock(block, Payload.EMPTY, parentState));
  }

  /** Selects a third of the blocks, without drawing from the dice. */
  @Override
  public boolean needsPayload(BlockHeader header) {
    return header.timestampMillis() % 3 == 0;
  }

  @Override
  public CompletionStage<Void> onDecideHeader(Block block, CommitProof proof) {
    witness.onHeader(block, proof);
    database.missing.add(block.height().value());
    return apply(block, Payload.EMPTY);
  }

  @Override
  public CompletionStage<Void> onPayload(BlockHeight height, Payload payload) {
    witness.onPayload(height.value(), payload);
    database.missing.remove(height.value());
    return CompletableFuture.completedStage(null);
  }

  @Override
  public List<BlockHeight> missingPayloads(int most) {
    return database.missing.headSet(database.height(), true).stream()
        .limit(most)
        .map(BlockHeight::new)
        .toList();
  }
}
