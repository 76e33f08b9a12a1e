package io.hotshot4j.chaos.process;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.ScenarioException;
import io.hotshot4j.runtime.internal.net.OutboundSender;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.tcp.MeshOptions;
import io.hotshot4j.transport.tcp.MeshTransport;
import io.hotshot4j.transport.tcp.PeerAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** A correct mesh transport of the right network, with a key that is not a member's. */
final class NonMember implements InboundHandler {
  private static final String REFUSAL = "only members may connect";

  private volatile boolean wasAdmitted;
  private volatile boolean wasRefused;

  private NonMember() {}

  /**
   * Dials a member on the loopback interface, and keeps trying for a time after the first refusal.
   *
   * @return the time until that refusal
   * @throws ScenarioException if the member admits it
   */
  static Duration knock(Genesis genesis, int port, Duration time) {
    NonMember peer = new NonMember();
    MeshOptions options =
        MeshOptions.of(genesis, Ed25519.suite(Ed25519.generate()))
            .withPeers(List.of(new PeerAddress("127.0.0.1", port)));
    try (MeshTransport mesh = MeshTransport.open(options)) {
      mesh.reportTo(problem ->
          problem.filter(why -> why.contains(REFUSAL)).ifPresent(_ -> peer.wasRefused = true));
      mesh.start(Set.of(OutboundSender.TOPIC), peer).toCompletableFuture().join();
      Duration refusal =
          Stages.timed(() ->
              Eventually.until(
                  "the member answers '" + REFUSAL + "'",
                  () -> peer.wasRefused || peer.wasAdmitted));
      Eventually.pause(time.toMillis());
      if (peer.wasAdmitted) {
        throw new ScenarioException("the member admitted a key that is not a member's");
      }
      return refusal;
    }
  }

  @Override
  public Admission onFrame(PeerId from, ByteBuffer frame) {
    wasAdmitted = true;
    return Admission.ACCEPTED;
  }

  @Override
  public void onPeer(PeerId peer, boolean present) {
    if (present) {
      wasAdmitted = true;
    }
  }
}
