package io.hotshot4j.transport.tcp.internal.relay;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;

/**
 * The body of a frame to or from a relay.
 *
 * @param peer the target on the way to the relay, and the origin on the way from it
 */
public record RelayFrameBody(PeerId peer, Bytes envelope) {
  public static RelayFrameBody decode(Bytes body) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(body);
    return new RelayFrameBody(MeshWireFormat.readPeer(reader), reader.raw(reader.remaining()));
  }
}
