package io.hotshot4j.examples.transfers;

import io.hotshot4j.rollup.RollupClient;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.storage.GenesisFile;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/** Pays Bob 5 coins from the treasury, and prints his proven balance. */
final class Pay {
  void main() throws InterruptedException {
    var genesis = GenesisFile.read(Path.of("genesis.json"));
    var nodes = List.of(URI.create("http://127.0.0.1:8003"), URI.create("http://127.0.0.1:8004"));
    var key = "0x59c6995e998f97a5a0044966f0945389dc9e86dae88c7a8412f4603b6b78690d";
    var bob = Account.parse("0x3c44cdddb6a900fa2b585dd299e03d12fa4293bc");
    try (var client = RollupClient.builder(genesis, nodes).account(key).build()) {
      var call = Codec.of(Ledger.Transfer.class).encode(new Ledger.Transfer(bob, 5));
      var done = client.execute(client.sign(call.utf8()));
      IO.println(client.reader(done.height()).get(Ledger.COINS, bob).value().orElse(0L));
    }
  }
}
