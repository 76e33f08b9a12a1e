package io.hotshot4j.transport.cdn;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.Secp256k1Key;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServerSchemeTest {
  @Test
  void aVerifierOfAnotherSchemeIsRefusedAtTheStart() {
    Committee members = Committee.ofEqualStake(List.of(Secp256k1Key.generate().publicKey()));
    CdnServerOptions options = CdnServerOptions.of(0, 1).withGenesis(Genesis.of(members));
    String message =
        assertThrows(
                IllegalArgumentException.class,
                () -> CdnServer.start(options, Ed25519.verifier()).close())
            .toString();
    assertTrue(message.contains("signature scheme"), message);
  }
}
