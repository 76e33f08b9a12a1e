package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.examples.sequencer.live.MemberNames;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.program.internal.cli.SqliteLibrary;
import io.hotshot4j.program.internal.http.Access;
import io.hotshot4j.program.internal.http.PageOrigins;
import io.hotshot4j.program.internal.http.TrustedProxies;
import io.hotshot4j.program.internal.loopback.LoopbackClient;
import io.hotshot4j.program.internal.loopback.LoopbackToken;
import io.hotshot4j.program.internal.options.EpochOptions;
import io.hotshot4j.program.internal.options.MeshSettings;
import io.hotshot4j.support.internal.time.BlockSpacingCodec;
import io.hotshot4j.support.internal.warmup.WarmUpWorkload;
import io.hotshot4j.transport.cdn.CdnAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Warms up the JVM for a sequencer with the settings {@code real}, by sending submissions and
 * look-ups to the HTTP APIs of a temporary local network.
 */
record SequencerWorkload(SequencerSettings real) implements WarmUpWorkload, NodeExtension {
  @Override
  public Client start(Network network) throws IOException, InterruptedException {
    if (real.queryServer().isPresent()) { // Only the throwaway members need SQLite.
      SqliteLibrary.place(Optional.of(network.homes().getFirst()));
    }
    var cdn =
        new CdnAddress(
            HOST, network.startCdn(BlockSpacingCodec.of(Timing.defaults(), Duration.ofMillis(1))));
    var token = new LoopbackToken();
    List<LoopbackClient> clients = new ArrayList<>();
    for (Path home : network.homes()) {
      Sequencer member = network.own(Sequencer.start(settings(home, cdn, token.requireIn(home))));
      clients.add(network.own(token.client(member.port())));
    }
    for (LoopbackClient client : clients) {
      client.await("/readyz");
    }
    return number -> {
      byte[] transaction = WarmUpWorkload.transaction(number);
      WarmUpWorkload.choose(clients, number)
          .post("/v0/submit/wait", transaction)
          .orElseThrow(() -> new IOException("a submission has failed"));
      // The other member may not have it yet, as with a client that polls.
      clients
          .get(number % clients.size())
          .get(
              "/v0/availability/transaction/hash/"
                  + Transaction.of(Bytes.wrap(transaction)).hash());
    };
  }

  /**
   * Returns the settings of a member of the temporary warm-up network. From the real node it copies
   * only those that select code paths, and no file, address or key.
   */
  private SequencerSettings settings(Path home, CdnAddress cdn, Access access) {
    var mesh = new MeshSettings(List.of(), Optional.of(HOST), 0, List.of(), 0);
    EpochOptions epochs = real.epochs();
    return new SequencerSettings(
        OptionalLong.empty(),
        HOST,
        0,
        TrustedProxies.NONE,
        PageOrigins.OWN,
        access,
        new NetworkSettings(
            Optional.of(cdn),
            real.network().mesh().map(_ -> mesh),
            Optional.empty(),
            Timing.defaults()),
        Optional.empty(),
        Optional.empty(),
        Optional.of(home),
        Optional.empty(),
        /* retrieval= */ true,
        Duration.ZERO,
        real.voteBroadcastLimit(),
        real.retention(),
        real.version(),
        Optional.empty(),
        new EpochOptions(
            epochs.protocolVersion(),
            epochs.commitVotes(),
            epochs.changePatience(),
            Optional.empty(),
            Optional.empty()),
        Optional.empty(),
        MemberNames.NONE);
  }
}
