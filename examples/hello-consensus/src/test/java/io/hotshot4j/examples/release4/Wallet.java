package io.hotshot4j.examples.release4;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.light.CertifiedStateProof;
import io.hotshot4j.light.FinalityVerifier;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.rollup.L1Wallet;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.storage.GenesisFile;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;

/** A user of both chains, with one key file. The environment has L1, BRIDGE and NODE. */
record Wallet(KeyPair key, L1Wallet l1, Genesis genesis) {
  public static void main(String[] args) throws Exception {
    KeyPair key = NodeHome.of(Path.of(args[0])).key();
    String secret = Bytes.wrap(key.deriveSecret("L1 account")).toHex();
    URI provider = URI.create(System.getenv("L1"));
    try (var l1 = L1Wallet.connect(provider, System.getenv("BRIDGE"), secret)) {
      var wallet = new Wallet(key, l1, GenesisFile.read(Path.of("genesis.json")));
      System.out.println(wallet.run(args.length > 1 ? args[1] : "", args[args.length - 1]));
    }
  }

  private String run(String command, String argument) throws Exception {
    return switch (command) {
      case "id" -> key.publicKey() + " " + l1.address();
      case "deposit" -> {
        l1.verify(genesis); // Checks code and founders. BRIDGE must come from a trusted node.
        yield "deposit " + l1.deposit(Long.parseLong(argument), key.publicKey().encoded());
      }
      case "sign" -> sign(Transaction.ofUtf8(argument)).encoded().toHex();
      case "claim" -> l1.claim(Claim.decode(Bytes.ofHex(argument))) ? "paid" : "paid before";
      case "balance" ->
          "cash " + proven("cash") + ", gold " + proven("gold") + ", on L1 " + l1.balanceGwei();
      case "bridge" -> (l1.isOpen() ? "open" : "closed") + ", holds " + l1.bridgeGwei();
      default -> "expected HOME and id, deposit GWEI, sign CALL, claim HEX, balance or bridge";
    };
  }

  private Request sign(Transaction call) {
    Instant expiry = Instant.now().plusSeconds(300);
    return Request.sign(genesis, Ed25519.signer(key), System.nanoTime(), expiry, call);
  }

  /** Returns a balance from a node's proof, which is checked against the genesis. */
  private long proven(String asset) throws Exception {
    String account = asset + "/" + key.publicKey();
    var verifier = new FinalityVerifier(genesis, Ed25519.quorumScheme());
    try (var in = URI.create(System.getenv("NODE") + "/proof/" + account).toURL().openStream()) {
      String hex = Bytes.wrap(in.readAllBytes()).utf8().strip();
      var proof = CertifiedStateProof.decode(Bytes.ofHex(hex));
      return proof.verify(verifier, account).map(Bytes::toLong).orElse(0L);
    }
  }
}
