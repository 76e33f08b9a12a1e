package io.hotshot4j.transport.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.conscrypt.Conscrypt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host may prefer another security provider. That is global, so it gets a JVM of its own. */
@Tag("slow")
class ConscryptTest {
  private static final int NO_NATIVE_LIBRARY = 77;

  @ParameterizedTest
  @ValueSource(strings = {"all", "some"})
  void theMeshWorksIfConscryptIsTheFirstProvider(String nodes, @TempDir Path directory)
      throws Exception {
    Path output = directory.resolve("output");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + directory,
                "-cp",
                System.getProperty("java.class.path"),
                Host.class.getName(),
                nodes)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      boolean hasEnded = process.waitFor(2, TimeUnit.MINUTES);
      assertTrue(hasEnded, Files.readString(output));
      assumeTrue(process.exitValue() != NO_NATIVE_LIBRARY, "the host does not support Conscrypt");
      assertEquals(0, process.exitValue(), Files.readString(output));
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  /** Exchanges frames between two nodes with Conscrypt, or between one and a node without it. */
  static final class Host {
    private Host() {}

    public static void main(String[] arguments) throws Exception {
      if (!Conscrypt.isAvailable()) {
        System.exit(NO_NATIVE_LIBRARY);
      }
      try (Networks network = new Networks(3)) {
        if (arguments[0].equals("all")) {
          Security.insertProviderAt(Conscrypt.newProvider(), 1);
        }
        // The JDK's provider can only be initialized while Conscrypt is not in front of it.
        SSLContext.getDefault().createSSLEngine();
        MeshTransport first = network.open(network.options(0));
        Inbox inbox = Inbox.of(first);
        Security.insertProviderAt(Conscrypt.newProvider(), 1);

        MeshTransport dialed = network.open(network.options(1));
        Inbox ofDialed = Inbox.of(dialed);
        MeshTransport dialing = network.open(network.options(2));
        Inbox ofDialing = Inbox.of(dialing);
        if (arguments[0].equals("some")) {
          // The JDK's TLS cannot generate its keys behind Conscrypt. Started nodes keep their
          // provider.
          Security.removeProvider("Conscrypt");
          Security.addProvider(Conscrypt.newProvider());
        }

        first.addPeer(dialed.address());
        inbox.awaitPeers(1);
        dialing.addPeer(first.address());
        inbox.awaitPeers(1, 2);
        ofDialed.awaitPeers(0, 2);
        ofDialing.awaitPeers(0, 1);
        exchange(List.of(first, dialed, dialing), List.of(inbox, ofDialed, ofDialing));
      }
    }

    private static void exchange(List<MeshTransport> meshes, List<Inbox> inboxes) throws Exception {
      for (int from = 0; from < meshes.size(); from++) {
        for (int step = 1; step < meshes.size(); step++) {
          int to = (from + step) % meshes.size();
          for (int length : List.of(1, 5_000, 1_000_000)) {
            ByteBuffer frame = ByteBuffer.allocate(length).put(length - 1, (byte) 7);
            meshes.get(from).send(Networks.peer(to), frame.duplicate());
            inboxes.get(to).awaitFrame(from, frame);
          }
        }
      }
    }
  }
}
