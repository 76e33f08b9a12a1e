package io.hotshot4j.examples.l2adaptor;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.common.http.TrustedProxies;
import io.hotshot4j.examples.ethereum.EthereumKey;
import io.hotshot4j.examples.l2adaptor.writer.WriterSettings;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What an adaptor is told.
 *
 * @param host address that wallets connect to; absent for all interfaces
 * @param port 0 for any free one
 * @param trustedProxies who is believed to say whose request it is
 * @param sequencers where nodes of the HotShot network serve their API
 * @param token that these nodes want with a transaction; absent if they want none
 * @param genesis hash of that network's genesis; absent to believe the first node once
 * @param rollup JSON-RPC of the rollup node that is fed
 * @param namespace of the rollup; absent for its chain id
 * @param storage directory for what waits; absent for none
 * @param writer what is written to L1 and how; absent to write nothing
 * @param key that pays for it
 */
public record AdaptorSettings(
    Optional<String> host,
    int port,
    TrustedProxies trustedProxies,
    List<URI> sequencers,
    Optional<String> token,
    Optional<Hash> genesis,
    URI rollup,
    Optional<Long> namespace,
    Optional<Path> storage,
    Optional<WriterSettings> writer,
    Optional<EthereumKey> key) {
  /** Copies the list. */
  public AdaptorSettings {
    sequencers = List.copyOf(sequencers);
  }

  /** For nodes that take transactions from everybody. */
  public AdaptorSettings(
      Optional<String> host,
      int port,
      TrustedProxies trustedProxies,
      List<URI> sequencers,
      Optional<Hash> genesis,
      URI rollup,
      Optional<Long> namespace,
      Optional<Path> storage,
      Optional<WriterSettings> writer,
      Optional<EthereumKey> key) {
    this(
        host,
        port,
        trustedProxies,
        sequencers,
        Optional.empty(),
        genesis,
        rollup,
        namespace,
        storage,
        writer,
        key);
  }
}
