package io.hotshot4j.transport.tcp.internal.relay;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;

/** A message from one end of a relayed path to the other. The relay does not read it. */
public sealed interface RelayEnvelope {
  /** The most that an envelope adds to a frame of the engine. */
  int HEADER_BYTES = 1 + Long.BYTES + Hash.LENGTH;

  /** Returns the encoding up to the payload. */
  Bytes header();

  Bytes payload();

  /**
   * The handshake message that opens a session between two members through a relay. It does not
   * prove that its sender is alive, because a relay can replay it.
   *
   * @param asks whether the receiver should answer with its own greeting
   */
  record Greeting(boolean asks, Hash nonce, DiffieHellmanCertificate certificate)
      implements RelayEnvelope {
    @Override
    public Bytes header() {
      return certificate
          .write(new CanonicalWriter(256).u8(0).u8(asks ? 1 : 0).hash(nonce))
          .toBytes();
    }

    @Override
    public Bytes payload() {
      return Bytes.EMPTY;
    }
  }

  /** The kind of an authenticated envelope. Each kind has its own sequence numbers. */
  enum Kind {
    REPORT,
    CONTROL,
    BULK
  }

  /** A {@link RelayPathAck} or a frame of the engine, with the tag that authenticates it. */
  record Sealed(Kind kind, long sequence, Hash tag, Bytes payload) implements RelayEnvelope {
    @Override
    public Bytes header() {
      return new CanonicalWriter(HEADER_BYTES).u8(code(kind)).i64(sequence).hash(tag).toBytes();
    }
  }

  static int code(Kind kind) {
    return switch (kind) {
      case REPORT -> 1;
      case CONTROL -> 2;
      case BULK -> 3;
    };
  }

  static RelayEnvelope decode(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    int code = reader.u8();
    if (code == 0) {
      Greeting greeting =
          new Greeting(
              RelayPathAck.flag(reader), reader.hash(), DiffieHellmanCertificate.read(reader));
      reader.end();
      return greeting;
    }
    for (Kind kind : Kind.values()) {
      if (code(kind) == code) {
        return new Sealed(
            kind, reader.counter("sequence number"), reader.hash(), reader.raw(reader.remaining()));
      }
    }
    throw new DecodeException("the kind of an envelope is " + code + ", not 0 to 3");
  }
}
