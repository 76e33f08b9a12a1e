package io.hotshot4j.transport.tcp;

import static io.hotshot4j.transport.tcp.Networks.peer;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.transport.netty.internal.tls.TlsContext;
import io.hotshot4j.transport.tcp.internal.wire.Hello;
import io.hotshot4j.transport.tcp.internal.wire.MeshTrafficLane;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;
import io.hotshot4j.transport.tcp.internal.wire.TopicSubscriptionFrame;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/** One connection that speaks the mesh's protocol over the JDK's own TLS socket. */
final class RawPeer implements AutoCloseable {
  static final TlsContext TLS = newKey();

  private final Socket socket;
  private final DataInputStream in;

  RawPeer(Socket socket) throws IOException {
    this.socket = socket;
    socket.setSoTimeout(20_000);
    socket.setTcpNoDelay(true);
    this.in = new DataInputStream(socket.getInputStream());
  }

  static TlsContext newKey() {
    try {
      return TlsContext.generate();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  static RawPeer connect(PeerAddress to, TlsContext tls) throws IOException {
    Socket socket = tls.sslContext().getSocketFactory().createSocket();
    socket.setReceiveBufferSize(64 << 10);
    socket.connect(new InetSocketAddress(to.host(), to.port()));
    return new RawPeer(socket);
  }

  static Signature sign(Genesis genesis, int signer, Hash subject) {
    Statement statement = Statement.transportBinding(genesis.domain(), subject);
    return Networks.crypto(signer).signer().sign(statement).toCompletableFuture().join();
  }

  /** Returns the valid hello of a key for {@link #TLS}. */
  static Hello hello(Genesis genesis, int number, MeshTrafficLane lane) {
    Signature signature = sign(genesis, number, Hello.subject(TLS.fingerprint()));
    return new Hello(genesis.hash(), peer(number), signature, lane, Optional.empty());
  }

  /** Opens one lane, and subscribes to {@link Inbox#TOPIC}. */
  static RawPeer join(PeerAddress to, Genesis genesis, int number, MeshTrafficLane lane)
      throws IOException {
    return join(to, hello(genesis, number, lane));
  }

  static RawPeer join(PeerAddress to, Hello hello) throws IOException {
    RawPeer raw = connect(to, TLS);
    raw.send(MeshWireFormat.HELLO, hello.encoded());
    raw.next(MeshWireFormat.HELLO);
    raw.send(MeshWireFormat.TOPICS, TopicSubscriptionFrame.encode(Set.of(Inbox.TOPIC)));
    raw.pingSoon();
    return raw;
  }

  /** So that a slow test is not taken for a dead peer. */
  private void pingSoon() {
    CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS)
        .execute(() -> {
          try {
            send(MeshWireFormat.PING, Bytes.EMPTY);
            pingSoon();
          } catch (IOException _) {
            // The connection has ended.
          }
        });
  }

  void send(int type, Bytes body) throws IOException {
    write(
        ByteBuffer.allocate(5 + body.length())
            .putInt(1 + body.length())
            .put((byte) type)
            .put(body.toByteArray())
            .array());
  }

  synchronized void write(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
  }

  /** Returns the body of the next frame of a type. Only a hello must not be skipped. */
  Bytes next(int wanted) throws IOException {
    for (int skipped = 0; ; ) {
      assertTrue(skipped < 20, "no frame of type " + wanted);
      int length = in.readInt();
      int type = in.readUnsignedByte();
      Bytes body = Bytes.wrap(in.readNBytes(length - 1));
      if (type == wanted) {
        return body;
      }
      assertTrue(type != MeshWireFormat.HELLO, "the peer was admitted");
      skipped += type == MeshWireFormat.RELAY ? 0 : 1; // The search for missing members never ends.
    }
  }

  /** Returns the types of the frames before the next one of this type. */
  List<Integer> typesUntil(int last) throws IOException {
    List<Integer> types = new ArrayList<>();
    while (true) {
      int length = in.readInt();
      int type = in.readUnsignedByte();
      in.skipNBytes(length - 1);
      if (type == last) {
        return types;
      }
      types.add(type);
    }
  }

  /** Changes the keys of this direction, and asks the other end to change its own. */
  synchronized void updateKeys() throws IOException {
    ((SSLSocket) socket).startHandshake();
  }

  String refusalOf(Hello hello) throws IOException {
    send(MeshWireFormat.HELLO, hello.encoded());
    return next(MeshWireFormat.CLOSE).utf8();
  }

  /** Fails unless the other end closes the connection within so many milliseconds. */
  void awaitEnd(int millis) throws IOException {
    socket.setSoTimeout(millis);
    try {
      long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
      while (in.read() >= 0) {
        assertTrue(System.nanoTime() < deadline, "the connection is still open");
      }
    } catch (SocketException | SSLException _) {
      // A reset is an end too.
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
