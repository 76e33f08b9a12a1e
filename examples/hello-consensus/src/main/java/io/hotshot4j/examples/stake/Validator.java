package io.hotshot4j.examples.stake;

import io.hotshot4j.api.types.*;
import io.hotshot4j.crypto.*;
import io.hotshot4j.node.*;
import io.hotshot4j.node.chain.ChainTools;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.transport.cdn.*;
import java.nio.file.Path;
import java.util.*;

/** The program. Each line of a running member's input is a note. */
final class Validator {

  public static void main(String[] args) throws Exception {
    switch (args.length < 2 ? "" : args[0]) {
      case "key" -> {
        var key = Secp256k1Key.generate();
        key.write(Path.of(args[1]), Optional.empty());
        System.out.println(key.publicKey());
      }
      case "cdn" -> {
        var genesis = GenesisFile.read(Path.of(args[1]));
        var options = CdnServerOptions.of(Integer.parseInt(args[2]), genesis.committee().size());
        CdnServer.start(options.withGenesis(genesis), Secp256k1.verifier());
        Thread.currentThread().join();
      }
      case "run" -> run(builder(args));
      case "backup" -> tools(args[1]).backup(Path.of(args[2]));
      case "restore" -> tools(args[1]).restore(Path.of(args[2]));
      default ->
          System.out.println(
              "key KEY | cdn GENESIS PORT | run HOME KEY GENESIS URL | backup|restore HOME FILE");
    }
  }

  // snippet:scheme
  static Node.Builder builder(String... args) throws Exception {
    return Node.builder(NodeHome.of(Path.of(args[1])))
        .crypto(Secp256k1.suite(Secp256k1Key.read(Path.of(args[2]), Optional.empty())))
        .genesis(Path.of(args[3]))
        .transport(run -> CdnClient.connect(run, args[4]));
  }

  private static ChainTools tools(String home) {
    return ChainTools.of(NodeHome.of(Path.of(home)))
        .crypto(Secp256k1.verifier(), Secp256k1.quorumScheme());
  }

  // end:scheme

  static void run(Node.Builder builder) {
    var application = new ProofOfStake(Secp256k1.verifier(), System.out::println);
    try (Node node = builder.application(run -> application).start()) {
      var lines = new Scanner(System.in, "UTF-8").useDelimiter("\n");
      lines.forEachRemaining(line -> application.submit(Transaction.ofUtf8(line)));
      node.ended().toCompletableFuture().join();
    }
  }
}
