package io.hotshot4j.transport.tcp.internal.mesh;

import static io.hotshot4j.transport.tcp.internal.relay.VirtualMesh.TOPIC;
import static io.hotshot4j.transport.tcp.internal.relay.VirtualMesh.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.transport.tcp.internal.pieces.ErasureCodedBroadcastSender;
import io.hotshot4j.transport.tcp.internal.relay.VirtualMesh;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MeshFrameSenderTest {
  /** The outbox reads its clock for each recipient of a forwarded transaction. */
  private static final Bytes FORWARD = Bytes.wrap(new byte[] {1, 10});

  private Runnable onClock = () -> {};

  private long nanoTime() {
    onClock.run();
    return 0;
  }

  @Test
  @SuppressWarnings("NullAway") // A short frame is not split.
  void aBroadcastReachesAMemberWhoseLinkHealsMeanwhile() {
    VirtualMesh mesh = new VirtualMesh(3, 1);
    mesh.run(3);
    Peer direct = new Peer(id(2), Hash.ZERO);
    direct.isMember = true;
    direct.isPresent = true;
    direct.topics = Set.of(TOPIC);
    MeshFrameSender outbox =
        new MeshFrameSender(Map.of(direct.id, direct), new Counters(), this::nanoTime);
    outbox.setPaths(mesh.pathsOf(0));
    onClock = () -> outbox.setPaths(Map.of());
    outbox.broadcast(
        TOPIC, FORWARD.toFrame(), new ErasureCodedBroadcastSender(id(0), null, null, 0));
    assertFalse(outbox.isRelayed(id(1)));
    mesh.run(1);
    assertEquals(List.of(FORWARD), mesh.framesAt(1));
  }
}
