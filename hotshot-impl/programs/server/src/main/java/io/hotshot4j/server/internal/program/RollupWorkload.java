package io.hotshot4j.server.internal.program;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.program.internal.cli.Libsecp256k1;
import io.hotshot4j.program.internal.cli.Version;
import io.hotshot4j.program.internal.http.ApiSettings;
import io.hotshot4j.program.internal.http.PageOrigins;
import io.hotshot4j.program.internal.http.TrustedProxies;
import io.hotshot4j.program.internal.loopback.LoopbackClient;
import io.hotshot4j.program.internal.loopback.LoopbackToken;
import io.hotshot4j.server.internal.api.MachineTypes;
import io.hotshot4j.server.internal.api.RollupApi;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateRules;
import io.hotshot4j.support.internal.warmup.WarmUpWorkload;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The workload that warms up the JVM before a rollup node starts. It sends signed wallet requests
 * and state reads to the HTTP APIs of a throwaway network.
 */
final class RollupWorkload implements WarmUpWorkload, NodeExtension {
  @Override
  public Client start(Network network) throws IOException, InterruptedException {
    Genesis genesis = StateRules.newest(network.genesis(), new SampleMachine());

    var token = new LoopbackToken();
    List<LoopbackClient> clients = new ArrayList<>();
    for (Path home : network.homes()) {
      ReplicatedState<String> member =
          network.own(
              ReplicatedState.builder(new SampleMachine(), Backend.memory())
                  .home(home)
                  .crypto(Libsecp256k1.addTo(Ed25519.suite(NodeHome.of(home).key())))
                  .genesis(genesis)
                  .transport(network::connect)
                  .start());
      var settings =
          new ApiSettings(
              HOST,
              0,
              TrustedProxies.NONE,
              PageOrigins.OWN,
              token.requireIn(home),
              Version.current());
      RollupApi api =
          network.own(
              RollupApi.of(member)
                  .types(MachineTypes.NONE.plusTables(List.of(SampleMachine.TOTALS)))
                  .start(settings));
      clients.add(network.own(token.client(api.port())));
    }
    for (LoopbackClient client : clients) {
      client.await("/readyz");
    }
    return number -> {
      LoopbackClient client = WarmUpWorkload.choose(clients, number);
      client
          .post("/v0/requests", SampleMachine.request(genesis, number).encoded().toByteArray())
          .orElseThrow(() -> new IOException("a request has failed"));
      client
          .get("/v0/tables/totals?key=" + number % SampleMachine.ROWS)
          .orElseThrow(() -> new IOException("a read has failed"));
    };
  }
}
