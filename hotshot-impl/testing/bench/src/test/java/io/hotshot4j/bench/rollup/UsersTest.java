package io.hotshot4j.bench.rollup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.state.internal.wire.Eip712RequestCodec;
import io.hotshot4j.state.internal.wire.SignedRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UsersTest {
  @Test
  void eachTransferIsSignedByItsSender(@TempDir Path directory)
      throws IOException, DecodeException {
    Hash genesis = Sha256.hash(Bytes.EMPTY);
    RollupSettings settings = new RollupSettings();
    settings.accounts = 5;
    Users.create(directory, settings.accounts);
    Users users = new Users(directory, genesis, settings);
    for (int i = 0; i < 40; i++) {
      SignedRequest request = SignedRequest.decode(Transaction.of(Bytes.wrap(users.transfer())));
      var sender = new EthereumAddress(request.client().encoded());
      Hash hash =
          Eip712RequestCodec.signingHash(
              genesis, sender, request.sequence(), request.expiry(), request.calls().getFirst());
      assertEquals(
          Optional.of(sender),
          EthereumSignature.decode(request.signature().encoded()).signer(hash));
    }
  }
}
