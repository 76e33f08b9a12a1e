package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.Role;
import io.hotshot4j.runtime.internal.record.StartPreparation;
import io.hotshot4j.runtime.internal.record.StoredSafety;
import io.hotshot4j.storage.MemoryStorage;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No network is bootstrapped on an older protocol version, but an existing one is joined. */
class OldVersionTest {
  private static TestNetwork ofVersion(int version) {
    return TestNetwork.of(4, genesis -> genesis.withProtocolVersion(version));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aFounderIsRefusedAndStoresNothing(int version) throws IOException {
    try (TestNetwork network = ofVersion(version)) {
      MemoryStorage storage = MemoryStorage.create();
      String refusal =
          assertThrows(HotShotException.class, () -> network.start(0, new Ledger(), storage))
              .toString();
      assertTrue(
          refusal.contains("\"protocolVersion\": 4") && refusal.contains("Genesis.of"), refusal);
      assertEquals(Optional.empty(), storage.recover().safetyRecord());
    }
  }

  @Test
  void aCertificateRefutesTheMarkOfAMemberInEveryQuorum() throws IOException {
    try (TestNetwork network = TestNetwork.of(1, genesis -> genesis.withProtocolVersion(1))) {
      network.start(0);
      network.start(1);
      network.submit(0, "before", 1);
      network.awaitTransactions(1);
      network.stop(0);
      MemoryStorage storage = MemoryStorage.create();
      NextStart.of(() -> storage).markNewKey(network.keys.get(0).publicKey());

      network.start(0, new Ledger(), storage);

      network.stop(0);
      StoredSafety stored = StartPreparation.read(storage.recover()).orElseThrow();
      assertEquals(Optional.empty(), stored.record());
      assertTrue(stored.lost());
    }
  }

  /** A marked member completes the quorum of the two that still run. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLateFounderJoins(boolean isMarked) {
    try (TestNetwork network = ofVersion(1)) {
      for (int member = 0; member < 3; member++) {
        network.start(member);
      }
      network.submit(0, "before", 1);
      network.awaitTransactions(1);
      MemoryStorage storage = MemoryStorage.create();
      if (isMarked) {
        network.stop(2);
        NextStart.of(() -> storage).markNewKey(network.keys.get(3).publicKey());
      }
      network.start(3, new Ledger(), storage);
      network.submit(3, "after", 1);
      network.awaitTransactions(2);
      Await.until(network::toString, () -> network.node(3).status().role() == Role.MEMBER);
    }
  }
}
