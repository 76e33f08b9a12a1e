package io.hotshot4j.transport.cdn.internal.protocol;

import io.hotshot4j.api.types.Hash;

/** The hashes of the TLS keys at the two ends of a connection. */
public record TlsKeys(Hash server, Hash client) {}
