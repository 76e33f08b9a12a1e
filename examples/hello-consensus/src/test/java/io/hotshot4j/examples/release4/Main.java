package io.hotshot4j.examples.release4;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.light.CertifiedStateProof;
import io.hotshot4j.light.FinalityVerifier;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.transport.tcp.MeshTransport;
import java.nio.file.Path;
import java.time.Instant;

/** A node and a wallet without L1. The application data in genesis.json is the bank's key. */
public final class Main {
  /** Runs a command. */
  public static void main(String[] args) throws Exception {
    switch (args.length < 2 ? "" : args[0] + args.length) {
      case "key2" -> System.out.println(NodeHome.of(Path.of(args[1])).publicKey());
      case "sign3" -> {
        // snippet:sign
        var wallet = Ed25519.signer(NodeHome.of(Path.of(args[1])).key());
        Instant expiry = Instant.now().plusSeconds(300);
        Transaction call = Transaction.ofUtf8(args[2]);
        Request request = Request.sign(genesis(), wallet, System.nanoTime(), expiry, call);
        // end:sign
        System.out.println(request.encoded().toHex());
      }
      case "verify3" -> {
        // snippet:verify
        var verifier = new FinalityVerifier(genesis(), Ed25519.quorumScheme());
        var proof = CertifiedStateProof.decode(Bytes.ofHex(args[2]));
        long balance = proof.verify(verifier, args[1]).map(Bytes::toLong).orElse(0L);
        // end:verify
        System.out.println(balance + " at height " + proof.block().height());
      }
      case "run6" -> new Api(start(args), path -> "no bridge").run(Integer.parseInt(args[3]));
      default ->
          throw new IllegalArgumentException(
              "expected key HOME, sign HOME CALL, verify KEY PROOF or run HOME VERSION HTTP_PORT PORT PEERS");
    }
  }

  private static Genesis genesis() {
    return GenesisFile.read(Path.of("genesis.json"));
  }

  private static ReplicatedState<String> start(String[] args) {
    var bank = new PublicKey(genesis().application().slice(0, 32));
    var machine = new Exchange(bank, 1_000_000_000, Integer.parseInt(args[2]));
    var builder = ReplicatedState.builder(machine, Backend.memory()).home(Path.of(args[1]));
    builder.transport(it -> MeshTransport.open(it, Integer.parseInt(args[4]), args[5].split(",")));
    var node = builder.genesis(genesis()).start();
    Runtime.getRuntime().addShutdownHook(new Thread(node::close));
    return node;
  }
}
