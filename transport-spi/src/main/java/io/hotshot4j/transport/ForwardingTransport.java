package io.hotshot4j.transport;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.NullUnmarked;

/** Forwards all calls to another transport. Extend it to count, filter or add frames. */
public abstract class ForwardingTransport implements ReportingTransport {
  private final Transport transport;

  /** Wraps a transport and takes ownership of it. */
  protected ForwardingTransport(Transport transport) {
    this.transport = transport;
  }

  @Override
  @NullUnmarked
  public CompletionStage<Void> start(Set<Topic> topics, InboundHandler handler) {
    return transport.start(topics, handler);
  }

  @Override
  public SendResult send(PeerId to, ByteBuffer frame) {
    return transport.send(to, frame);
  }

  @Override
  public SendResult broadcast(Topic topic, ByteBuffer frame) {
    return transport.broadcast(topic, frame);
  }

  @Override
  public int maxFrameLength() {
    return transport.maxFrameLength();
  }

  @Override
  public void onBlockLimit(int maxBlockBytes) {
    transport.onBlockLimit(maxBlockBytes);
  }

  @Override
  public Optional<String> blockLimitProblem(int maxBlockBytes) {
    return transport.blockLimitProblem(maxBlockBytes);
  }

  @Override
  public void subscribe(Set<Topic> topics) {
    transport.subscribe(topics);
  }

  @Override
  public void onEpochEnd(ByteBuffer end) {
    transport.onEpochEnd(end);
  }

  @Override
  public void onMembersNamed(Set<PeerId> members) {
    transport.onMembersNamed(members);
  }

  @Override
  public void onFormerMembers(Set<PeerId> leaving) {
    transport.onFormerMembers(leaving);
  }

  @Override
  public boolean maySubmit(PeerId observer) {
    return transport.maySubmit(observer);
  }

  @Override
  public Optional<String> submissionProblem() {
    return transport.submissionProblem();
  }

  @Override
  public void deny(Set<PeerId> peers) {
    transport.deny(peers);
  }

  @Override
  public boolean staysInJvm() {
    return transport.staysInJvm();
  }

  @Override
  public Duration discoveryTime() {
    return transport.discoveryTime();
  }

  @Override
  public Optional<String> membershipProblem() {
    return transport.membershipProblem();
  }

  /**
   * Passes the listener to the wrapped transport. If that is not a reporting transport, the
   * listener is told once that there is no problem.
   */
  @Override
  public void reportTo(Consumer<Optional<String>> listener) {
    if (transport instanceof ReportingTransport reporting) {
      reporting.reportTo(listener);
    } else {
      listener.accept(Optional.empty());
    }
  }

  @Override
  public void close() {
    transport.close();
  }
}
