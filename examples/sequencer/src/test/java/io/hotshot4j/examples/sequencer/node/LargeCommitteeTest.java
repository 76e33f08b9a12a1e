package io.hotshot4j.examples.sequencer.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.examples.sequencer.live.Activity;
import io.hotshot4j.query.internal.db.QueryDatabase;
import io.hotshot4j.query.store.SequencerApplication;
import io.hotshot4j.runtime.HotShot;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.cdn.CdnAddress;
import io.hotshot4j.transport.cdn.CdnClient;
import io.hotshot4j.transport.cdn.CdnClientListener;
import io.hotshot4j.transport.cdn.CdnClientOptions;
import io.hotshot4j.transport.cdn.CdnServer;
import io.hotshot4j.transport.cdn.CdnServerOptions;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A member of a large network with the default genesis, over the CDN: its frames hold a full block
 * and the certificates of so many members.
 */
class LargeCommitteeTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 158, 159, Committee.MAX_MEMBERS})
  @Tag("slow")
  void aMemberStarts(int members) throws Exception {
    List<KeyPair> keys = IntStream.range(0, members).mapToObj(Ed25519::insecureKeyPair).toList();
    Genesis genesis = Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(keys)));
    try (CdnServer server = CdnServer.start(CdnServerOptions.of(0, members), Ed25519.verifier());
        CdnClient client =
            CdnClient.create(
                CdnClientOptions.of(
                        new CdnAddress("localhost", server.port()),
                        Ed25519.signer(keys.getFirst()),
                        0)
                    .withStoredGenesis(genesis),
                new CdnClientListener() {});
        QueryDatabase database = QueryDatabase.inMemory()) {
      client.network().toCompletableFuture().get(60, TimeUnit.SECONDS);
      try (HotShotNode node =
          HotShot.node(genesis)
              .crypto(Ed25519.suite(keys.getFirst()))
              .transport(client.transport())
              .storage(MemoryStorage.create())
              .application(
                  new SequencerApplication(
                      new DecideLog(
                          database,
                          () -> 0,
                          new Activity(Clock.systemUTC()),
                          _ -> {},
                          Optional.empty())))
              .start()) {
        assertEquals(NodeState.RUNNING, node.status().state());
      }
    }
  }
}
