package io.hotshot4j.transport.cdn.internal.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.cdn.Await;
import io.hotshot4j.transport.cdn.CdnClient;
import io.hotshot4j.transport.cdn.CdnClientListener;
import io.hotshot4j.transport.cdn.Ends;
import io.hotshot4j.transport.cdn.Inbox;
import io.hotshot4j.transport.cdn.TestServer;
import io.hotshot4j.transport.cdn.internal.protocol.Burst;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.cdn.internal.protocol.ControlMessages;
import io.hotshot4j.transport.cdn.internal.protocol.Nonces;
import io.netty.buffer.ByteBufUtil;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client with servers of other releases. */
class OtherServersTest {
  private static final Topic TOPIC = new Topic("all");

  private final ServerSocket listener;
  private final CdnClient client;
  private final List<String> notices = new CopyOnWriteArrayList<>();

  OtherServersTest() throws IOException {
    listener = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
    client =
        CdnClient.create(
            TestServer.client("127.0.0.1", listener.getLocalPort()),
            new CdnClientListener() {
              @Override
              public void onNotice(String text) {
                notices.add(text);
              }
            });
  }

  @AfterEach
  void close() throws IOException {
    client.close();
    listener.close();
  }

  private static void send(Socket socket, int type, Bytes body) throws IOException {
    socket.getOutputStream().write(ByteBufUtil.getBytes(CdnWireFormat.frame(type, body)));
  }

  private static Bytes read(Socket socket, int type) throws IOException {
    DataInputStream input = new DataInputStream(socket.getInputStream());
    while (true) {
      int length = input.readInt();
      int read = input.readUnsignedByte();
      Bytes body = Bytes.wrap(input.readNBytes(length - 1));
      if (read != CdnWireFormat.PING) {
        assertEquals(type, read);
        return body;
      }
    }
  }

  /** A server that speaks up to this version takes the client in. */
  private Socket accept(int version) throws IOException, DecodeException {
    Socket socket = listener.accept();
    socket.setSoTimeout(20_000);
    Hash nonce = Nonces.next();
    send(socket, CdnWireFormat.CHALLENGE, new ControlMessages.Challenge(version, nonce).encoded());
    ControlMessages.Hello hello = ControlMessages.Hello.decode(read(socket, CdnWireFormat.HELLO));
    assertEquals(Math.min(CdnWireFormat.VERSION, version), hello.version());
    assertTrue(
        Ed25519.verifier()
            .verify(hello.key(), hello.statement(nonce, Optional.empty()), hello.signature()),
        "the signature is over the version that is spoken");
    send(socket, CdnWireFormat.ACCEPTED, new ControlMessages.Accepted(5).encoded());
    return socket;
  }

  @Test
  void n13_serverOfAHigherVersionIsSpokenToInTheClients() throws IOException, DecodeException {
    try (Socket control = accept(7)) {
      ControlMessages.Register.decode(read(control, CdnWireFormat.REGISTER));
      send(control, CdnWireFormat.PROGRESS, new ControlMessages.Progress(1, 4).encoded());
      accept(7).close();
    }
    assertFalse(client.network().toCompletableFuture().isDone(), "it was refused");
  }

  @Test
  void aServerOfVersion1IsRefused() throws IOException {
    try (Socket socket = listener.accept()) {
      send(
          socket,
          CdnWireFormat.CHALLENGE,
          new ControlMessages.Challenge(1, Nonces.next()).encoded());
      Await.until(
          "the refusal",
          () -> notices.stream().anyMatch(text -> text.contains("upgrade the CDN server")));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {CdnWireFormat.MIN_VERSION, CdnWireFormat.VERSION})
  void aVotePassesABurstOfSmallForwardsAndNoneIsLost(int version)
      throws IOException, DecodeException {
    client.transport().start(Set.of(TOPIC), new Inbox());
    try (Socket control = accept(version)) {
      register(control);
      try (Socket bulk = accept(version)) {
        Await.until(
            "the bulk connection", () -> sends(new byte[CdnWireFormat.MAX_CONTROL_PAYLOAD + 1]));
        read(bulk, CdnWireFormat.BROADCAST);
        long begin = System.nanoTime();
        int ahead = aheadOfAVote(control);
        Burst.assertWithinBudget(ahead, begin);
        for (int i = ahead; i < Burst.FORWARDS; i++) {
          assertTrue(Burst.isForward(read(bulk, CdnWireFormat.BROADCAST)));
        }
      }
    }
  }

  @Test
  void smallForwardsAreStillSentWithoutABulkConnection() throws IOException, DecodeException {
    client.transport().start(Set.of(TOPIC), new Inbox());
    try (Socket control = accept(CdnWireFormat.VERSION)) {
      register(control);
      Await.until("the control connection", () -> sends(Burst.vote()));
      read(control, CdnWireFormat.BROADCAST);
      assertEquals(Burst.FORWARDS, aheadOfAVote(control));
    }
  }

  @Test
  void aServerOfVersion3HoldsUpARaiseAndGetsNoFrameAboveItsLimit()
      throws IOException, DecodeException {
    Transport transport = client.transport();
    transport.start(Set.of(TOPIC), new Inbox());
    int before = transport.maxFrameLength();
    transport.onBlockLimit(8 << 20);
    assertTrue(transport.blockLimitProblem(8 << 20).orElseThrow().contains("not connected"));
    try (Socket control = accept(3)) {
      register(control);
      try (Socket _ = accept(3)) {
        Await.until("the bulk connection", () -> sends(new byte[before]));
        assertFalse(sends(new byte[before + 1]));
        assertTrue(
            transport.blockLimitProblem(8 << 20).orElseThrow().contains("upgrade the server"));
        assertEquals(Optional.empty(), transport.blockLimitProblem(4 << 20));
        assertEquals(List.of(), notices);

        transport.onEpochEnd(new Ends(1).raise(8 << 20).last().encoded().toFrame());
        Await.until(
            "a warning", () -> notices.stream().anyMatch(it -> it.contains("may miss blocks")));
      }
    }
  }

  private boolean sends(byte[] frame) {
    return client.transport().broadcast(TOPIC, ByteBuffer.wrap(frame)) == SendResult.SENT;
  }

  /** Sends forwards and a vote, and returns how many came before it on the control connection. */
  private int aheadOfAVote(Socket control) throws IOException {
    for (int i = 0; i < Burst.FORWARDS; i++) {
      assertTrue(sends(Burst.forward()));
    }
    assertTrue(sends(Burst.vote()));
    int ahead = 0;
    while (Burst.isForward(read(control, CdnWireFormat.BROADCAST))) {
      ahead++;
    }
    return ahead;
  }

  private static List<Topic> register(Socket control) throws IOException, DecodeException {
    read(control, CdnWireFormat.REGISTER);
    send(control, CdnWireFormat.PROGRESS, new ControlMessages.Progress(1, 4).encoded());
    return ControlMessages.Subscribe.decode(read(control, CdnWireFormat.SUBSCRIBE)).topics();
  }
}
