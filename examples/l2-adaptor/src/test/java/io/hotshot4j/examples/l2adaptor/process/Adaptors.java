package io.hotshot4j.examples.l2adaptor.process;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.ethereum.internal.l1.WriterSettings;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.examples.l2adaptor.Adaptor;
import io.hotshot4j.examples.l2adaptor.AdaptorSettings;
import io.hotshot4j.examples.l2adaptor.chain.Terms;
import io.hotshot4j.examples.l2adaptor.feed.RollupNode;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.program.internal.http.TrustedProxies;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Starts adaptors on free loopback ports, with the default terms and their state in memory. */
final class Adaptors {
  private Adaptors() {}

  static Adaptor start(Genesis genesis, List<URI> sequencers, Anvil rollup) {
    return start(genesis, sequencers, rollup, Optional.empty(), Optional.empty());
  }

  static Adaptor start(
      Genesis genesis,
      List<URI> sequencers,
      Anvil rollup,
      Optional<WriterSettings> writer,
      Optional<EthereumKey> key,
      URI... providers) {
    return new Adaptor(
        settings(genesis, sequencers, rollup, writer, key, providers), Optional.empty());
  }

  static Adaptor feeding(RollupNode node, HotshotNetwork hotshot, Anvil reads) {
    return new Adaptor(
        settings(
            hotshot.genesis(), hotshot.addresses(0), reads, Optional.empty(), Optional.empty()),
        Optional.empty(),
        node);
  }

  private static AdaptorSettings settings(
      Genesis genesis,
      List<URI> sequencers,
      Anvil rollup,
      Optional<WriterSettings> writer,
      Optional<EthereumKey> key,
      URI... providers) {
    EthereumAddress recipient = key.map(EthereumKey::address).orElse(EthereumAddress.ZERO);
    return new AdaptorSettings(
        "127.0.0.1",
        0,
        TrustedProxies.NONE,
        sequencers,
        Optional.empty(),
        Optional.of(genesis.hash()),
        rollup.url(),
        Optional.empty(),
        Optional.empty(),
        writer,
        key,
        List.of(providers),
        writer.map(WriterSettings::contract),
        writer.map(WriterSettings::interval).orElse(Duration.ZERO),
        Optional.empty(),
        new Terms(recipient, Terms.DEFAULT_BLOCK_SECONDS),
        Optional.empty());
  }
}
