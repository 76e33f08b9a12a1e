package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.api.types.Genesis;
import java.util.Optional;

/** The values of a {@code CdnServerStatus}, which documents them. */
public record ServerStatus(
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
