package io.hotshot4j.transport.cdn.internal.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.netty.internal.tls.TlsContext;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSocket;

/** A peer that says exactly what a test wants it to say. */
public final class RawPeer implements AutoCloseable {
  public record Frame(int type, Bytes body) {}

  /** The TLS key of all peers. */
  public static final TlsContext TLS = generate();

  public final KeyPair pair;
  public final Hash serverNonce;
  public final int spoken;

  /** The TLS keys that its hello covers. */
  public Optional<TlsKeys> tls = Optional.empty();

  public final Socket socket;
  private final DataInputStream input;
  public long session;

  /** Connects and takes the challenge. */
  public RawPeer(int port, int seed) throws IOException, DecodeException {
    this(port, seed, CdnWireFormat.VERSION);
  }

  /** The same for a client of another version. */
  public RawPeer(int port, int seed, int version) throws IOException, DecodeException {
    this(new Socket("127.0.0.1", port), seed, version);
  }

  /** Connects over TLS, and takes the server's identity and the challenge. */
  public static RawPeer overTls(int port, int seed) throws IOException, DecodeException {
    SSLSocket socket =
        (SSLSocket) TLS.sslContext().getSocketFactory().createSocket("127.0.0.1", port);
    RawPeer peer = new RawPeer(socket, seed, CdnWireFormat.VERSION);
    byte[] serverKey = socket.getSession().getPeerCertificates()[0].getPublicKey().getEncoded();
    peer.tls = Optional.of(new TlsKeys(Sha256.hash(Bytes.wrap(serverKey)), TLS.fingerprint()));
    return peer;
  }

  private static TlsContext generate() {
    try {
      return TlsContext.generate();
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  /** The same on a socket that is connected. */
  public RawPeer(Socket connected, int seed, int version) throws IOException, DecodeException {
    pair = Ed25519.insecureKeyPair(seed);
    socket = connected;
    socket.setSoTimeout(20_000);
    input = new DataInputStream(new BufferedInputStream(socket.getInputStream(), 1 << 16));
    ControlMessages.Challenge challenge =
        ControlMessages.Challenge.decode(next(CdnWireFormat.CHALLENGE));
    serverNonce = challenge.nonce();
    spoken = Math.min(version, challenge.version());
  }

  public PeerId peer() {
    return pair.publicKey().toPeerId();
  }

  /** The next frame but pings. */
  public Frame next() throws IOException {
    return next(input);
  }

  /** The same at either end of any connection. */
  public static Frame next(DataInputStream input) throws IOException {
    while (true) {
      int length = input.readInt();
      int type = input.readUnsignedByte();
      Bytes body = Bytes.wrap(input.readNBytes(length - 1));
      if (type != CdnWireFormat.PING) {
        return new Frame(type, body);
      }
    }
  }

  public Bytes next(int type) throws IOException {
    Frame frame = next();
    while (frame.type() != type) {
      if (frame.type() == CdnWireFormat.CLOSE) {
        fail("closed: " + frame.body().utf8());
      }
      frame = next();
    }
    return frame.body();
  }

  /** The reason the server closes with; nothing comes after it. */
  public ControlMessages.Close closeReason() throws IOException, DecodeException {
    Frame frame = next();
    while (frame.type() != CdnWireFormat.CLOSE) {
      frame = next();
    }
    assertEquals(-1, input.read());
    return ControlMessages.Close.decode(frame.body());
  }

  public void sendRaw(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
  }

  public void send(int type, Bytes body) throws IOException {
    send(socket, type, body);
  }

  public static void send(Socket socket, int type, Bytes body) throws IOException {
    socket.getOutputStream().write(ByteBufUtil.getBytes(CdnWireFormat.frame(type, body)));
  }

  public ControlMessages.Hello hello(CdnTrafficLane lane, long ofSession) {
    Hash nonce = Sha256.hash(Bytes.ofUtf8("client nonce"));
    Signature signature =
        Ed25519.signer(pair)
            .sign(
                ControlMessages.Hello.statement(
                    spoken, serverNonce, tls, 0, pair.publicKey(), lane, ofSession, nonce))
            .toCompletableFuture()
            .join();
    return new ControlMessages.Hello(
        spoken, 0, pair.publicKey(), lane, ofSession, nonce, signature);
  }

  public RawPeer authenticate(CdnTrafficLane lane, long ofSession)
      throws IOException, DecodeException {
    send(CdnWireFormat.HELLO, hello(lane, ofSession).encoded());
    session = ControlMessages.Accepted.decode(next(CdnWireFormat.ACCEPTED)).session();
    return this;
  }

  public RawPeer register() throws IOException, DecodeException {
    return register(Optional.empty());
  }

  public RawPeer register(Optional<Genesis> genesis) throws IOException, DecodeException {
    authenticate(CdnTrafficLane.CONTROL, 0);
    send(
        CdnWireFormat.REGISTER,
        new ControlMessages.Register(Hash.ZERO, genesis.isPresent(), genesis).encoded());
    next(CdnWireFormat.PROGRESS);
    return this;
  }

  public RawPeer subscribe() throws IOException {
    send(
        CdnWireFormat.SUBSCRIBE,
        new ControlMessages.Subscribe(List.of(new Topic("all"))).encoded());
    next(CdnWireFormat.PEERS);
    return this;
  }

  public void relay(int type, PeerId sender, byte[] target, int payloadBytes) throws IOException {
    relay(type, sender, target, new byte[payloadBytes]);
  }

  public void relay(int type, PeerId sender, byte[] target, byte[] payload) throws IOException {
    ByteBuf frame = Unpooled.buffer();
    RelayHeader.write(frame, type, sender.toByteArray(), target, payload.length);
    frame.writeBytes(payload);
    sendRaw(ByteBufUtil.getBytes(frame));
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
