package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;

/**
 * The payload of a heartbeat or a handshake message. A heartbeat has zero in all four numbers.
 *
 * @param ask a challenge (stamp) that the receiver is to echo, or 0
 * @param echo the receiver's stamp that this message answers, or 0
 * @param controlFloor the sender's next sequence number on the control lane
 * @param bulkFloor the sender's next sequence number on the bulk lane
 */
record HandshakePayload(
    SessionCertificate certificate, long ask, long echo, long controlFloor, long bulkFloor) {
  static HandshakePayload decode(Bytes encoded) throws DecodeException {
    // Copy the bytes: the certificate outlives the message and must not keep its buffer alive.
    CanonicalReader reader = new CanonicalReader(Bytes.wrap(encoded.toByteArray()));
    HandshakePayload handshakePayload =
        new HandshakePayload(
            SessionCertificate.read(reader),
            reader.counter("ask"),
            reader.counter("echo"),
            reader.counter("control floor"),
            reader.counter("bulk floor"));
    reader.end();
    return handshakePayload;
  }

  Bytes encoded() {
    return certificate
        .write(new CanonicalWriter(256))
        .i64(ask)
        .i64(echo)
        .i64(controlFloor)
        .i64(bulkFloor)
        .toBytes();
  }
}
