package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.examples.common.http.Access;
import io.hotshot4j.examples.common.http.ApiSettings;
import io.hotshot4j.examples.common.http.PageOrigins;
import io.hotshot4j.examples.common.http.TrustedProxies;
import io.hotshot4j.query.internal.db.DatabaseAddress;
import io.hotshot4j.query.internal.db.Retention;
import io.hotshot4j.transport.cdn.CdnAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a sequencer is told.
 *
 * @param chainId chain to take part in; absent for that of the genesis, or 0 if none is known
 * @param host address of the HTTP API; absent for all interfaces
 * @param port of the HTTP API; 0 for any free one
 * @param trustedProxies reverse proxies that the HTTP API believes
 * @param pageOrigins whose web pages may read the HTTP API
 * @param access who may submit through the HTTP API, and whether over TLS
 * @param cdn where the CDN server is
 * @param key file of the private key; absent for the one in the storage directory
 * @param keyPassword password of that file
 * @param storage directory of the state; absent for none
 * @param genesis genesis file; absent to learn it from the CDN server
 * @param rejoin whether to discard the record of what this member has signed
 * @param retrieval whether to fetch payloads that this node does not keep anyway
 * @param spinWait how long the replica stays awake for the next message
 * @param retention which blocks to keep
 * @param version of the program
 * @param queryServer the query database on a server; absent for one in the storage directory
 */
public record SequencerSettings(
    OptionalLong chainId,
    Optional<String> host,
    int port,
    TrustedProxies trustedProxies,
    PageOrigins pageOrigins,
    Access access,
    CdnAddress cdn,
    Optional<Path> key,
    Optional<char[]> keyPassword,
    Optional<Path> storage,
    Optional<Path> genesis,
    boolean rejoin,
    boolean retrieval,
    Duration spinWait,
    Retention retention,
    String version,
    Optional<DatabaseAddress> queryServer) {
  /** With an HTTP API in plain HTTP and for everybody, and a query database of its own. */
  public SequencerSettings(
      long chainId,
      Optional<String> host,
      int port,
      TrustedProxies trustedProxies,
      PageOrigins pageOrigins,
      CdnAddress cdn,
      Optional<Path> key,
      Optional<char[]> keyPassword,
      Optional<Path> storage,
      Optional<Path> genesis,
      boolean rejoin,
      boolean retrieval,
      Retention retention,
      String version) {
    this(
        OptionalLong.of(chainId),
        host,
        port,
        trustedProxies,
        pageOrigins,
        Access.OPEN,
        cdn,
        key,
        keyPassword,
        storage,
        genesis,
        rejoin,
        retrieval,
        Duration.ZERO,
        retention,
        version,
        Optional.empty());
  }

  /** The same for a later start of the node in the same process. */
  SequencerSettings withoutRejoin() {
    return new SequencerSettings(
        chainId,
        host,
        port,
        trustedProxies,
        pageOrigins,
        access,
        cdn,
        key,
        keyPassword,
        storage,
        genesis,
        false,
        retrieval,
        spinWait,
        retention,
        version,
        queryServer);
  }

  /** What the API is told. */
  ApiSettings api() {
    return new ApiSettings(host, port, trustedProxies, pageOrigins, access, version);
  }
}
