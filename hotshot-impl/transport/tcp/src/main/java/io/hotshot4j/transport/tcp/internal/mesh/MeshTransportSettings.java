package io.hotshot4j.transport.tcp.internal.mesh;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.transport.netty.internal.Dialer;
import io.hotshot4j.transport.tcp.internal.address.Endpoint;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;

/**
 * The options of a mesh; {@code MeshOptions} describes them.
 *
 * @param handshakes the most unfinished handshakes that the limit on open files allows
 * @param observersBytes the memory for the frames of all non-members, in each direction, for a
 *     maximum frame length
 */
public record MeshTransportSettings(
    Genesis genesis,
    CryptoSuite crypto,
    Optional<String> host,
    Optional<String> routeTo,
    int port,
    List<Endpoint> advertised,
    List<Endpoint> peers,
    Optional<Path> addressFile,
    int observers,
    int handshakes,
    IntToLongFunction observersBytes,
    long piecesFrom,
    Dialer.Resolver resolver) {}
