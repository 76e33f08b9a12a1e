package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.examples.sequencer.live.MemberNames;
import io.hotshot4j.program.internal.http.Access;
import io.hotshot4j.program.internal.http.ApiSettings;
import io.hotshot4j.program.internal.http.PageOrigins;
import io.hotshot4j.program.internal.http.TrustedProxies;
import io.hotshot4j.program.internal.options.EpochOptions;
import io.hotshot4j.query.Retention;
import io.hotshot4j.query.store.QueryServer;
import io.hotshot4j.settlement.Ethereum;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The settings of a sequencer.
 *
 * @param chainId the chain to join; empty for the genesis's chain, or 0 if no genesis is known
 * @param host the address of the HTTP API
 * @param port the port of the HTTP API; 0 selects a free port
 * @param trustedProxies the reverse proxies that the HTTP API trusts
 * @param pageOrigins the origins whose web pages may read the HTTP API
 * @param access the TLS and submission token settings of the HTTP API
 * @param network how to reach the other nodes
 * @param key the private key file; empty for the one in the storage directory
 * @param keyPassword the password of the key file
 * @param storage the data directory; empty to keep state in memory
 * @param genesis the genesis file; empty to get the genesis from the CDN server
 * @param retrieval whether to fetch payloads that this node does not already store
 * @param spinWait how long the replica busy-waits for the next message
 * @param voteBroadcastLimit the largest committee in which this member broadcasts its votes
 * @param retention which blocks to keep
 * @param version the program's version
 * @param queryServer an external query database; empty for one in the storage directory
 * @param epochs the settings for changes of members and protocol version
 * @param l1 the contracts and the providers of a node that reads L1
 * @param memberNames the names that the status web page shows for members
 */
public record SequencerSettings(
    OptionalLong chainId,
    String host,
    int port,
    TrustedProxies trustedProxies,
    PageOrigins pageOrigins,
    Access access,
    NetworkSettings network,
    Optional<Path> key,
    Optional<char[]> keyPassword,
    Optional<Path> storage,
    Optional<Path> genesis,
    boolean retrieval,
    Duration spinWait,
    int voteBroadcastLimit,
    Retention retention,
    String version,
    Optional<QueryServer> queryServer,
    EpochOptions epochs,
    Optional<Ethereum.Builder> l1,
    MemberNames memberNames) {

  /** Returns a copy with this port and data directory. */
  public SequencerSettings withPlace(int port, Optional<Path> storage) {
    return new SequencerSettings(
        chainId,
        host,
        port,
        trustedProxies,
        pageOrigins,
        access,
        network,
        key,
        keyPassword,
        storage,
        genesis,
        retrieval,
        spinWait,
        voteBroadcastLimit,
        retention,
        version,
        queryServer,
        epochs,
        l1,
        memberNames);
  }

  /** Returns the settings of the HTTP API. */
  ApiSettings api() {
    return new ApiSettings(host, port, trustedProxies, pageOrigins, access, version);
  }
}
