package io.hotshot4j.examples.release4;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.transport.tcp.MeshTransport;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** Deploys the rollup and runs its nodes. The environment has L1, BRIDGE, BANK and PAYER. */
class Operator {
  public static void main(String[] args) throws Exception {
    URI l1 = URI.create(System.getenv("L1"));
    Path genesis = Path.of("genesis.json");
    if (args.length > 1 && args[0].equals("deploy")) {
      var seats = Stream.of(args).skip(1).map(home -> Seat.of(NodeHome.of(Path.of(home)).key()));
      GenesisFile.write(genesis, Rollup.genesis(seats.toList()));
      System.out.println(Rollup.deploy(l1, System.getenv("PAYER"), GenesisFile.read(genesis)));
    } else if (args.length == 5 && args[0].equals("run")) {
      var machine = new Exchange(PublicKey.parse(System.getenv("BANK")), 0, 1);
      var node = ReplicatedState.builder(machine, Backend.memory());
      node.home(Path.of(args[1])).genesis(genesis);
      node.transport(it -> MeshTransport.open(it, Integer.parseInt(args[3]), args[4].split(",")));
      var builder = Rollup.builder(node, System.getenv("BRIDGE"), l1);
      Optional.ofNullable(System.getenv("PAYER")).ifPresent(builder::payer);
      builder.interval(Duration.ofSeconds(2)).pollInterval(Duration.ofSeconds(1));
      var rollup = builder.start();
      Runtime.getRuntime().addShutdownHook(new Thread(rollup::close));
      var api = new Api(rollup.state(), path -> bridge(rollup, path.split("/")));
      api.run(Integer.parseInt(args[2]));
    } else {
      throw new IllegalArgumentException("expected deploy HOME... or run HOME HTTP MESH PEERS");
    }
  }

  /** Answers /bridge/ADDRESS/INDEX with the next claim, and /bridge with any problem on L1. */
  private static String bridge(Rollup<?> rollup, String[] path) {
    if (path.length != 2) {
      return rollup.problem().orElse("no problem");
    }
    var claims = rollup.claims(path[0], Long.parseLong(path[1]));
    return claims.isEmpty() ? "" : claims.get(0).encoded().toHex();
  }
}
