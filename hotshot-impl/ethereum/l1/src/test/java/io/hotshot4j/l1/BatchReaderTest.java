package io.hotshot4j.l1;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class BatchReaderTest {
  private static final Bytes EXIT = Samples.address(0xee);
  private static final L1Bridge BRIDGE = Samples.BRIDGE;

  private final MemoryProvider provider = new MemoryProvider();

  private BatchReader reader(Optional<Function<L1Bridge, Optional<String>>> bridge) {
    return new BatchReader(provider, Samples.INBOX, Samples.GENESIS.hash(), bridge, false);
  }

  private void assertWrong(String expected, Optional<L1Position> position) {
    BatchReader reader = reader(Optional.empty());
    String message =
        String.valueOf(
            assertThrows(BatchReader.WrongInbox.class, () -> reader.read(position, List.of()))
                .getMessage());
    assertTrue(message.contains(expected), message);
  }

  @Test
  void anInboxThatTheChainCannotFollowIsRefused() {
    assertWrong("cannot be changed", Optional.of(new L1Position(EXIT, Samples.block(0), 0)));
    provider.terms = new Provider.Terms(Samples.GENESIS.hash(), 1, Optional.of(BRIDGE));
    assertWrong("is a bridge", Optional.empty());
    assertWrong("hotshot-rollup", Optional.empty());
    provider.terms = new Provider.Terms(Hash.ZERO, 1, Optional.empty());
    assertWrong("belongs to the genesis", Optional.empty());
  }

  @Test
  void anObjectionToABridgePreventsItsActivationAndItsDeposits() throws IOException {
    provider.terms = new Provider.Terms(Samples.GENESIS.hash(), 1, Optional.of(BRIDGE));
    BatchReader reader = reader(Optional.of(bridge -> Optional.of(bridge.exit().toHex())));
    IOException refusal =
        assertThrows(IOException.class, () -> reader.read(Optional.empty(), List.of()));
    assertEquals(EXIT.toHex(), refusal.getMessage());
    L1Batch first = Samples.batch(0, 0, 0);
    Optional<L1Position> position = Optional.of(first.position());
    assertEquals(List.of(first), reader.read(position, List.of()));
    provider.finalized = 2;
    provider.messages = 2;
    refusal = assertThrows(IOException.class, () -> reader.read(position, List.of()));
    assertEquals(EXIT.toHex(), refusal.getMessage());
    BatchReader active = reader(Optional.of(it -> Optional.of("new").filter(_ -> !it.isActive())));
    assertThrows(IOException.class, () -> active.read(Optional.empty(), List.of()));
    assertEquals(List.of(Samples.batch(2, 0, 2)), active.read(position, List.of()));
  }

  @Test
  void aDepositOfAPlainInboxIsRefused() {
    provider.finalized = 2;
    provider.messages = 2;
    BatchReader reader = reader(Optional.of(_ -> Optional.empty()));
    for (Optional<L1Position> position :
        List.of(Optional.<L1Position>empty(), Optional.of(Samples.batch(0, 0, 0).position()))) {
      IOException refusal = assertThrows(IOException.class, () -> reader.read(position, List.of()));
      assertTrue(String.valueOf(refusal.getMessage()).contains("is not a bridge"));
    }
  }

  @Test
  void oneFalseAnswerAboutTheExitIsNotKept() throws IOException {
    BatchReader reader = reader(Optional.of(_ -> Optional.empty()));
    Optional<L1Position> position = Optional.of(Samples.batch(0, 0, 0).position());
    Provider.Terms plain = provider.terms;
    provider.terms = new Provider.Terms(Samples.GENESIS.hash(), 1, Optional.of(BRIDGE));
    reader.terms(position);
    assertEquals(Optional.empty(), reader.exit());
    provider.terms = plain;
    reader.terms(position);
    assertEquals(Optional.empty(), reader.exit());
    reader.terms(position);
    assertEquals(Optional.of(Bytes.EMPTY), reader.exit());
  }

  @Test
  void onlyBlocksFromThePositionToTheFinalizedOneAreRead() throws IOException {
    provider.finalized = 9;
    BatchReader reader = reader(Optional.empty());
    assertEquals(
        List.of(Samples.batch(9, 0, 0), Samples.batch(7, 0, 0), Samples.batch(5, 0, 0)),
        reader.read(
            Optional.of(Samples.batch(5, 0, 0).position()), List.of(4L, 5L, 7L, 7L, 9L, 10L)));
    Optional<L1Position> ahead = Optional.of(Samples.batch(10, 0, 0).position());
    IOException behind = assertThrows(IOException.class, () -> reader.read(ahead, List.of()));
    assertTrue(String.valueOf(behind.getMessage()).contains("finalized only L1 block 9"));
  }

  @Test
  void aFalseAnswerDoesNotStopANodeOfAnActivatedChain() throws IOException {
    provider.terms = new Provider.Terms(Hash.ZERO, 1, Optional.of(BRIDGE));
    BatchReader reader = reader(Optional.empty());
    reader.checkAtStart(Optional.of(Samples.batch(0, 0, 0).position()));
    assertThrows(BatchReader.WrongInbox.class, () -> reader.checkAtStart(Optional.empty()));
    Optional<L1Position> other = Optional.of(new L1Position(EXIT, Samples.block(0), 0));
    assertThrows(BatchReader.WrongInbox.class, () -> reader.checkAtStart(other));
  }

  @Test
  void aRateLimitOnlyDelaysTheBlockOfALaggingMember() throws IOException {
    provider.finalized = 99;
    BatchReader reader = reader(Optional.empty());
    boolean found = false;
    for (long poll = 0; poll < 3; poll++) {
      provider.reads = 2;
      List<Long> named = List.of(50L, 10 + poll, 60 + poll);
      found |= reader.read(Optional.empty(), named).contains(Samples.batch(50, 0, 0));
    }
    provider.reads = 1;
    assertTrue(found);
    assertEquals(2, reader.read(Optional.empty(), List.of(50L)).size());
  }

  @Test
  void aChainThatWasStartedAgainDeliversNothingTwice() throws IOException {
    provider.finalized = 9;
    provider.messages = 2;
    provider.confirmed = 2;
    provider.terms = new Provider.Terms(Samples.GENESIS.hash(), 1, Optional.of(BRIDGE));
    BatchReader reader = reader(Optional.of(_ -> Optional.empty()));
    assertThrows(IOException.class, () -> reader.read(Optional.empty(), List.of()));
    Optional<L1Position> below = Optional.of(new L1Position(Samples.INBOX, Samples.block(5), 1));
    assertThrows(IOException.class, () -> reader.read(below, List.of()));
    provider.confirmed = 1;
    assertEquals(1, reader.read(below, List.of()).getFirst().first());
  }
}
