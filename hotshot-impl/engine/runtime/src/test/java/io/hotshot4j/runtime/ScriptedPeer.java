package io.hotshot4j.runtime;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.runtime.internal.net.OutboundSender;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A member that says what the test wants: by itself, and in answer to one kind of message.
 *
 * @param <Q> what it answers
 */
final class ScriptedPeer<Q extends Message> implements InboundHandler, AutoCloseable {
  private final Transport transport;
  private final WireCodec codec;
  private final Class<Q> question;
  private final Function<Q, ? extends Optional<? extends Message>> answer;
  volatile int asked;

  ScriptedPeer(
      TestNetwork network,
      int member,
      Class<Q> question,
      Function<Q, ? extends Optional<? extends Message>> answer) {
    var key = network.keys.get(member);
    this.question = question;
    this.answer = answer;
    codec = new WireCodec(WireLimits.of(network.genesis, Ed25519.suite(key).quorums()));
    transport = network.network.endpoint(key.publicKey().toPeerId());
    transport.start(Set.of(OutboundSender.TOPIC), this).toCompletableFuture().join();
  }

  /** Says something to all nodes. */
  void say(Message message) {
    transport.broadcast(OutboundSender.TOPIC, codec.encode(message).toFrame());
  }

  @Override
  public Admission onFrame(PeerId via, ByteBuffer frame) {
    try {
      Message message = codec.decode(Bytes.wrap(frame));
      if (question.isInstance(message)) {
        asked++;
        answer
            .apply(question.cast(message))
            .ifPresent(reply -> transport.send(via, codec.encode(reply).toFrame()));
      }
    } catch (DecodeException e) {
      throw new AssertionError(e);
    }
    return Admission.ACCEPTED;
  }

  @Override
  public void onPeer(PeerId peer, boolean present) {
    // It does not care.
  }

  @Override
  public void close() {
    transport.close();
  }
}
