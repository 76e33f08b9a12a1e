package io.hotshot4j.state.internal.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.state.internal.store.BackendException;
import io.hotshot4j.state.internal.store.VersionedStore;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class InitialStateBuilderTest {
  private record Founding(Consumer<Store> writes) implements StateMachine<String> {
    @Override
    public void genesis(Store state) {
      writes.accept(state);
    }

    @Override
    public Outcome<String> execute(Store state, Transaction call, BlockInfo block) {
      return Outcome.done("");
    }
  }

  private static Hash create(TestBackend backend, long partBytes, Consumer<Store> writes) {
    var crypto = Ed25519.suite(Ed25519.insecureKeyPair(0));
    var versions = new VersionedStore(backend, Driver.GENESIS, crypto.signer().publicKey(), 0);
    new InitialStateBuilder(
            new Founding(writes), crypto.verifier(), Driver.GENESIS, versions, partBytes)
        .create();
    return versions.current().trie().commitment();
  }

  /** Returns everything that a random program reads, with scans open across its writes. */
  private static List<Object> observed(int seed, long partBytes) {
    List<Object> seen = new ArrayList<>();
    Random random = new Random(seed);
    Consumer<Store> program =
        state -> {
          var scan = state.scan(Bytes.EMPTY, Bytes.EMPTY).iterator();
          for (int i = 0; i < 300; i++) {
            Bytes key = Bytes.ofUtf8(Integer.toString(random.nextInt(5 + 3 * seed), 3));
            switch (random.nextInt(16)) {
              case 0 -> scan = state.scan(Bytes.EMPTY, key).iterator();
              case 1 -> scan = state.scanBackward(Bytes.EMPTY, key).iterator();
              case 2 -> seen.add(state.get(key));
              case 3, 4, 5, 6 -> seen.add(scan.hasNext() ? scan.next() : "end");
              case 7, 8, 9, 10 -> state.delete(key);
              default -> state.put(key, Bytes.ofLong(i));
            }
          }
        };
    seen.add(create(new TestBackend(), partBytes, program));
    return seen;
  }

  @Test
  void theSizeOfThePartsChangesNeitherAReadNorTheRoot() {
    for (int seed = 0; seed < 12; seed++) {
      assertEquals(
          observed(seed, Long.MAX_VALUE), observed(seed, 1 + seed % 4 * 200), "seed " + seed);
    }
  }

  @Test
  void entriesReachTheBackendWhileGenesisRunsAndReplacedRecordsAreDeleted() {
    TestBackend backend = new TestBackend();
    create(
        backend,
        1_400,
        state -> {
          for (int i = 0; i < 500; i++) {
            state.putLong("k" + i * 77 % 500, 1);
            assertTrue(backend.records.size() > i - 12);
          }
        });
    assertTrue(backend.records.size() < 650, backend.records.size() + " records");
  }

  @Test
  void aFailedPartFailsTheStartWhateverTheMachineCatchesAndTheNextStartBeginsAgain() {
    List<RuntimeException> swallowed = new ArrayList<>();
    Consumer<Store> program =
        state -> {
          for (int i = 0; i < 20; i++) {
            try {
              state.add("k" + i, 1);
            } catch (RuntimeException e) {
              swallowed.add(e);
            }
          }
        };
    TestBackend backend = new TestBackend();
    backend.writesLeft = 2;
    assertThrows(BackendException.class, () -> create(backend, 500, program));
    assertTrue(swallowed.size() > 0);
    assertEquals(create(new TestBackend(), Long.MAX_VALUE, program), create(backend, 500, program));
  }
}
