package io.hotshot4j.transport.cdn.internal.client;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.transport.cdn.internal.protocol.LinkSettings;
import java.util.Optional;

/** The values of a {@code CdnClientOptions}, which documents and validates them. */
public record ClientSettings(
    String host,
    int port,
    Optional<PublicKey> serverKey,
    Signer signer,
    long chainId,
    Optional<Genesis> genesis,
    boolean hasRun,
    Bytes memberData,
    LinkSettings link) {}
