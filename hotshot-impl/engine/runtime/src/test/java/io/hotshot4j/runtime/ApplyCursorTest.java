package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.runtime.internal.application.ApplicationStatesByBlock;
import io.hotshot4j.runtime.internal.application.DecidedBlockApplier;
import io.hotshot4j.runtime.internal.application.FinalBlock;
import io.hotshot4j.runtime.internal.application.FullReplicationBlockExecution;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.ParentLeafLookup;
import io.hotshot4j.runtime.internal.snapshot.InMemorySnapshotManager;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application that lags gets blocks from the log, whose disk does not give them back. */
class ApplyCursorTest {
  private static final int LENGTH = 5;

  private final List<KeyPair> keys =
      IntStream.range(0, 4).mapToObj(Ed25519::insecureKeyPair).toList();
  private final Genesis genesis = Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(keys)));
  private final History history = new History(genesis, keys, 3, LENGTH, "true");
  private final MisreadingStorage storage = new MisreadingStorage();
  private final ParentLeafLookup parents = new ParentLeafLookup(storage, genesis);
  private final Ledger ledger = new Ledger();
  private final List<Long> asked = new ArrayList<>();
  private final List<Throwable> failures = new ArrayList<>();
  private final CompletableFuture<FinalBlock> given = new CompletableFuture<>();

  @BeforeEach
  void fill() throws IOException {
    history.writeTo(storage, 0, LENGTH);
    storage.recover();
  }

  private DecidedBlockApplier cursor() {
    return cursor(BlockHeight.GENESIS);
  }

  private DecidedBlockApplier cursor(BlockHeight applied) {
    Lane lane = new Inline();
    return new DecidedBlockApplier(
        new FullReplicationBlockExecution(
            ledger,
            new InMemorySnapshotManager(
                storage, ledger, NodeOptions.defaults(), 1024, lane, lane, () -> 5, _ -> {}),
            new ApplicationStatesByBlock(history.block(LENGTH), applied),
            lane,
            Optional.empty()),
        new BlockLogReader(storage, history.block(LENGTH)),
        (height, _, _) -> {
          asked.add(height.value());
          return given;
        },
        parents,
        lane,
        applied,
        false,
        failures::add);
  }

  private FinalBlock block(int height) throws DecodeException {
    Bytes payload = history.payload(height);
    return new FinalBlock(
        history.block(height),
        history.proof(height),
        Optional.of(Payload.decode(payload, payload.length())));
  }

  @Test
  void aBlockThatCannotBeReadIsAwaitedFromOthers() throws DecodeException {
    storage.broken = true;
    cursor().resume(new BlockHeight(LENGTH));
    assertEquals(List.of(1L), asked);
    assertEquals(List.of(), ledger.heights);
    storage.broken = false;
    given.complete(block(1));
    assertEquals(List.of(1L, 2L, 3L, 4L, 5L), ledger.heights);
    assertEquals(List.of(), failures);
  }

  @Test
  void aSnapshotTakesThePlaceOfABlockThatIsAwaited() {
    storage.broken = true;
    DecidedBlockApplier cursor = cursor();
    cursor.resume(new BlockHeight(LENGTH));
    assertEquals(BlockHeight.GENESIS, cursor.pause().getNow(null));
    storage.broken = false;
    cursor.goOn(new BlockHeight(3));
    given.completeExceptionally(new IOException("nobody has it"));
    assertEquals(List.of(4L, 5L), ledger.heights);
    assertEquals(List.of(), failures);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aResumedApplicationWaitsForTheRepairOfItsLastBlock(boolean isSupplied)
      throws DecodeException {

    storage.broken = true;
    cursor(new BlockHeight(1)).onDurable(List.of(block(2)));
    assertEquals(List.of(1L), asked);
    assertEquals(List.of(), ledger.heights);

    if (isSupplied) {
      given.complete(block(1));
    } else {
      given.completeExceptionally(new IOException("nobody has it"));
    }

    assertEquals(List.of(2L), ledger.heights);
    assertEquals(isSupplied, parents.of(history.block(2).leaf()).isPresent());
    assertEquals(List.of(), failures);
  }

  @Test
  void withoutOthersTheReasonIsTold() {
    storage.broken = true;
    IOException why = new IOException("nobody has it");
    given.completeExceptionally(why);
    cursor().resume(new BlockHeight(LENGTH));
    assertEquals(List.of(why), failures);
    assertEquals(List.of(), ledger.heights);
  }

  @Test
  void theAdviceToUseAnotherStorageIncludesTheRejoin() {
    cursor().resume(new BlockHeight(LENGTH + 1));
    String advice = failures.toString();
    assertTrue(advice.contains("has it, use NextStart.rejoin"), advice);
  }

  private static final class Inline implements Lane {
    @Override
    public void execute(Runnable task) {
      task.run();
    }

    @Override
    public int size() {
      return 0;
    }

    @Override
    public void close() {}
  }
}
