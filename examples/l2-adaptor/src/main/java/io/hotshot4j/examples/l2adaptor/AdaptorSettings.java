package io.hotshot4j.examples.l2adaptor;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.l1.WriterSettings;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.examples.l2adaptor.chain.Terms;
import io.hotshot4j.program.internal.http.TrustedProxies;
import io.hotshot4j.program.internal.seats.TableSettings;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The configuration of an {@link Adaptor}.
 *
 * @param host the address to listen on
 * @param port the port to listen on; 0 for any free port
 * @param trustedProxies reverse proxies trusted to report the client's address
 * @param sequencers API URLs of HotShot nodes
 * @param token the bearer token for submitting transactions, which every one of the {@code
 *     sequencers} gets, even in plain text; empty if they require none
 * @param genesis the network's genesis hash; empty to trust the first node on first use
 * @param rollup the JSON-RPC URL of the rollup node
 * @param namespace the rollup's namespace; empty to use its chain id
 * @param storage the directory for pending transactions; empty to keep them in memory
 * @param writer the L1 batch writer's settings; empty to write nothing to L1
 * @param key the account that pays for L1 transactions
 * @param providers JSON-RPC URLs of L1; empty if the adaptor has no access to L1
 * @param contract the rollup's contract, if it has one; the same as the writer's
 * @param interval the time between readings of the contract
 * @param firstHeight the first HotShot block of the rollup; empty to use the contract's, or else 1
 * @param opening the terms with which an adaptor without a contract activates a new rollup
 * @param table the stake table whose URLs are used after the {@code sequencers}
 */
public record AdaptorSettings(
    String host,
    int port,
    TrustedProxies trustedProxies,
    List<URI> sequencers,
    Optional<String> token,
    Optional<Hash> genesis,
    URI rollup,
    Optional<Long> namespace,
    Optional<Path> storage,
    Optional<WriterSettings> writer,
    Optional<EthereumKey> key,
    List<URI> providers,
    Optional<EthereumAddress> contract,
    Duration interval,
    Optional<Long> firstHeight,
    Terms opening,
    Optional<TableSettings> table) {
  /** Copies the lists, and checks that a writer has an account. */
  public AdaptorSettings {
    sequencers = List.copyOf(sequencers);
    providers = List.copyOf(providers);
    if (writer.isPresent() && key.isEmpty()) {
      throw new IllegalArgumentException(
          "writing to L1 requires a funded account: set --sequencer-mnemonic");
    }
  }
}
