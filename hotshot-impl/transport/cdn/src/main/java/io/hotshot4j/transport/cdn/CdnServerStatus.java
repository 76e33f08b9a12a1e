package io.hotshot4j.transport.cdn;

import io.hotshot4j.api.types.Genesis;
import java.util.Optional;

/**
 * The status of a CDN server at one point in time.
 *
 * @param connections open connections, including those in the handshake
 * @param connected connected members; until the genesis is known, candidates (at most n)
 * @param expected the number of members in the latest known epoch
 * @param observers other connected nodes
 * @param started whether the start signal has been sent
 * @param genesis the network's genesis, once known
 * @param relayedFrames frames received from clients for relaying
 * @param relayedBytes the total size of those frames
 * @param droppedFrames deliveries dropped because of a full queue or a missing connection
 * @param refusedConnections connections that the server closed with a reason
 * @param slowClients connections closed because the client did not keep up
 */
public record CdnServerStatus(
    int connections,
    int connected,
    int expected,
    int observers,
    boolean started,
    Optional<Genesis> genesis,
    long relayedFrames,
    long relayedBytes,
    long droppedFrames,
    long refusedConnections,
    long slowClients) {}
