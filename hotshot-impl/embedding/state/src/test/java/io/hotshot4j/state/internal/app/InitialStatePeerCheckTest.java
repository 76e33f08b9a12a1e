package io.hotshot4j.state.internal.app;

import static io.hotshot4j.state.internal.app.Driver.GENESIS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class InitialStatePeerCheckTest {
  private final Driver node = new Driver(0);

  @Test
  void aMismatchInTheFirstBlockStopsReadsUntilOneIsApplied() {
    node.validate(node.block(node.tip, Payload.EMPTY, Hash.ZERO));
    assertEquals(Optional.empty(), node.application.objectionToReads());
    node.validate(node.block(node.tip, Payload.EMPTY, GENESIS.hash()));
    Driver.mentions(node.application.objectionToReads(), "genesis()");
    node.next();
    assertEquals(Optional.empty(), node.application.objectionToReads());
  }

  @Test
  void noLeaderCanCastDoubtOnADeclaredInitialState() {
    InitialStatePeerCheck check =
        new InitialStatePeerCheck(GENESIS.withInitialState(GENESIS.hash()), 1);
    check.onExecuted(node.next().block(), GENESIS.hash());
    assertEquals(Optional.empty(), check.doubt(BlockHeight.GENESIS));
  }
}
