package io.hotshot4j.examples.stake;

import io.hotshot4j.api.*;
import io.hotshot4j.api.types.*;
import io.hotshot4j.crypto.*;
import io.hotshot4j.node.*;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.transport.cdn.*;
import java.nio.file.Path;
import java.time.Duration;
import java.util.*;

/** The program. Each input line of a member, "KEY_FILE TO NONCE AMOUNT", submits an order. */
final class Validator {
  public static void main(String[] args) throws Exception {
    var keys = Arrays.stream(args).skip(3).map(PublicKey::parse);
    switch (args.length < 2 ? "" : args[0]) {
      case "key" -> System.out.println(key(args[1]).publicKey());
      case "old" -> Database.open(args[1]).writeOldChain(Integer.parseInt(args[2]), keys.toList());
      case "genesis" -> GenesisFile.write(Path.of(args[1]), genesis(args[2], keys.toList()));
      case "cdn" -> {
        var genesis = GenesisFile.read(Path.of(args[1]));
        var options = CdnServerOptions.of(Integer.parseInt(args[2]), genesis.committee().size());
        CdnServer.builder(options.withGenesis(genesis), Secp256k1.verifier()).admitAnyKey().start();
        Thread.currentThread().join();
      }
      case "mark" -> NodeHome.of(Path.of(args[1])).nextStart().markNewKey(key(args[2]).publicKey());
      case "run" -> run(builder(args), args[1] + ".db");
      default -> System.out.println("See doc/embedding/existing-node.md for the commands");
    }
  }

  static Genesis genesis(String database, List<PublicKey> members) throws Exception {
    var genesis = Genesis.of(Committee.ofEqualStake(members));
    return genesis.withChainId(7).withInitialState(Database.open(database).load().commitment());
  }

  /** The arguments are: run HOME KEY_FILE GENESIS URL. */
  static Node.Builder builder(String... args) throws Exception {
    return Node.builder(NodeHome.of(Path.of(args[1])))
        .crypto(Secp256k1.suite(key(args[2])))
        .genesis(Path.of(args[3]))
        .options(it -> it.withTiming(Timing.defaults().withBlockPeriod(Duration.ofSeconds(1))))
        .transport(run -> CdnClient.connect(run, args[4]));
  }

  static Secp256k1Key key(String file) throws KeyFileException {
    return Secp256k1Key.read(Path.of(file), Optional.empty());
  }

  static void run(Node.Builder builder, String file) throws Exception {
    var ledger = new ProofOfStake(Secp256k1.verifier(), System.out::println, Database.open(file));
    try (Node node = builder.application(_ -> ledger).start()) {
      for (var lines = new Scanner(System.in, "UTF-8"); lines.hasNextLine(); ) {
        try (var in = new Scanner(lines.nextLine())) {
          var signer = Secp256k1.signer(key(in.next()));
          PublicKey to = PublicKey.parse(in.next());
          var order = new Order(signer.publicKey(), to, in.nextLong(), in.nextLong(), Bytes.EMPTY);
          ledger.submit(order.signedBy(signer, 7));
        } catch (KeyFileException | NoSuchElementException | IllegalArgumentException e) {
          System.out.println("expected KEY_FILE TO NONCE AMOUNT: " + e);
        }
      }
      node.ended().toCompletableFuture().join();
    }
  }
}
