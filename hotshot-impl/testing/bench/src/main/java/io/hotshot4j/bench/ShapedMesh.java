package io.hotshot4j.bench;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.tcp.MeshOptions;
import io.hotshot4j.transport.tcp.MeshTransport;
import io.hotshot4j.transport.tcp.PeerAddress;
import java.io.IOException;
import java.io.OutputStream;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Mesh transports in this JVM whose uplinks the kernel limits. Member i dials member j at
 * 127.(i+1).(j+1).1, so the addresses of a packet show which of the two has sent it.
 */
final class ShapedMesh implements AutoCloseable {
  private static final Topic TOPIC = new Topic("bench");
  private static final long TIMEOUT_SECONDS = 120;

  /** Nobody dials a link-local address, so only the connections below exist. */
  private static final PeerAddress NOWHERE = new PeerAddress("fe80::1", 1);

  private final List<MeshTransport> members = new ArrayList<>();
  private final Semaphore arrivals = new Semaphore(0);

  /** Member 0 sends whole frames, and member 1 sends pieces wherever it can. */
  ShapedMesh(int size) throws IOException, InterruptedException {
    run("ip", "link set lo up mtu 1500\n");
    Genesis genesis = Connection.genesis(size, Availability.ALL);
    for (int i = 0; i < size; i++) {
      MeshOptions options =
          MeshOptions.of(genesis, Ed25519.suite(Ed25519.insecureKeyPair(i)))
              .withHost("0.0.0.0")
              .withAdvertised(List.of(NOWHERE))
              .withPiecesFrom(i == 1 ? 0 : Long.MAX_VALUE);
      MeshTransport member = MeshTransport.open(options);
      for (int j = 0; j < i; j++) {
        member.addPeer(
            new PeerAddress(
                "127.%s.%s.1".formatted(i + 1, j + 1), members.get(j).address().port()));
      }
      members.add(member);
      member.start(Set.of(TOPIC), new Counting());
      await(2 * i);
    }
  }

  /** Returns whether no interface has an address yet, so that shaping can disturb nobody. */
  static boolean isInEmptyNamespace() {
    try {
      return NetworkInterface.networkInterfaces()
          .flatMap(NetworkInterface::inetAddresses)
          .findAny()
          .isEmpty();
    } catch (SocketException _) {
      return true; // The JDK's way of saying that there is none.
    }
  }

  void limit(int mbits) throws IOException, InterruptedException {
    StringBuilder rules = new StringBuilder("qdisc replace dev lo root handle 2: pfifo\n");
    rules.append("qdisc replace dev lo root handle 1: htb\n");
    for (int member = 1; member <= members.size(); member++) {
      String flow = "1:" + member;
      String filter =
          "filter add dev lo parent 1: protocol ip u32 match u32 0x%08x 0x%08x at %s flowid %s%n";
      rules.append(
          "class add dev lo parent 1: classid %s htb rate %smbit quantum 1500 burst 64k cburst 64k%n"
              .formatted(flow, mbits));
      rules.append(
          filter.formatted(0x7f000000 | member << 16, 0xffff0000, 16, flow)); // It has dialed.
      rules.append(
          filter.formatted(0x7f000000 | member << 8, 0xff00ff00, 12, flow)); // It has accepted.
    }
    run("tc", rules.toString());
  }

  /** Returns the milliseconds until every other member has a frame. */
  double broadcast(boolean inPieces, int length) throws InterruptedException {
    byte[] frame = new byte[length];
    ThreadLocalRandom.current().nextBytes(frame);
    long start = System.nanoTime();
    members.get(inPieces ? 1 : 0).broadcast(TOPIC, ByteBuffer.wrap(frame));
    await(members.size() - 1);
    long nanos = System.nanoTime() - start;
    if (inPieces) {
      TimeUnit.NANOSECONDS.sleep(
          nanos / 2); // The pieces that nobody needed are still on their way.
    }
    return nanos / 1e6;
  }

  private void await(int count) throws InterruptedException {
    if (!arrivals.tryAcquire(count, TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      throw new IllegalStateException(
          "a connection or a frame is missing after " + TIMEOUT_SECONDS + " s");
    }
  }

  static void run(String program, String commands) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(program, "-batch", "-")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (OutputStream input = process.getOutputStream()) {
      input.write(commands.getBytes(StandardCharsets.US_ASCII));
    }
    if (process.waitFor() != 0) {
      throw new IOException(program + " failed; see its output above");
    }
  }

  @Override
  public void close() throws IOException {
    members.forEach(MeshTransport::close);
    try {
      run("tc", "qdisc replace dev lo root handle 2: pfifo\n");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Counts frames and new connections. */
  private final class Counting implements InboundHandler {
    @Override
    public Admission onFrame(PeerId from, ByteBuffer frame) {
      arrivals.release();
      return Admission.ACCEPTED;
    }

    @Override
    public void onPeer(PeerId peer, boolean present) {
      if (present) {
        arrivals.release();
      }
    }
  }
}
