package io.hotshot4j.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.StartMode;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Isolated("reads the log")
class DispersedVersionTest {
  @ParameterizedTest
  @CsvSource({"1, true", "2, true", "3, false"})
  void aNewNetworkIsWarnedOfAVersionThatCannotSettle(int version, boolean warns) {
    KeyPair key = Ed25519.insecureKeyPair(0);
    Genesis genesis =
        Genesis.of(Committee.ofEqualStake(List.of(key.publicKey())))
            .withAvailability(Availability.committee(1))
            .withProtocolVersion(version);
    PrintStream original = System.err;
    var log = new ByteArrayOutputStream();
    System.setErr(new PrintStream(log, true, UTF_8));
    try {
      HotShot.node(genesis)
          .crypto(Ed25519.suite(key))
          .transport(MemoryNetwork.create().endpoint(key.publicKey().toPeerId()))
          .storage(MemoryStorage.create())
          .application(new DispersedLedger())
          .options(NodeOptions.defaults().withStartMode(StartMode.FOUNDING))
          .start()
          .close();
    } finally {
      System.setErr(original);
    }

    assertEquals(warns, log.toString(UTF_8).contains("give its genesis version 3"));
  }
}
