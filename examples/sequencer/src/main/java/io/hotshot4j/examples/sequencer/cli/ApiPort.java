package io.hotshot4j.examples.sequencer.cli;

import com.google.common.net.HostAndPort;
import io.hotshot4j.examples.sequencer.node.SequencerSettings;
import io.hotshot4j.program.internal.http.ApiSettings;
import io.hotshot4j.support.internal.file.PrivateFiles;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the HTTP API's port in the data directory, so that a node without {@code --port} keeps its
 * URL across restarts.
 */
final class ApiPort {
  private static final Logger LOG = LoggerFactory.getLogger(ApiPort.class);
  static final String FILE = ".api-port";

  private ApiPort() {}

  /** Returns the port of the previous run if it is known and free, and otherwise 0. */
  static int previous(Path storage, String host) {
    try (var probe = new ServerSocket()) {
      int port = Integer.parseInt(Files.readString(storage.resolve(FILE)).strip());
      probe.bind(new InetSocketAddress(host, port));
      return probe.getLocalPort();
    } catch (IOException | IllegalArgumentException _) {
      return 0;
    }
  }

  /**
   * Writes the port to the data directory. A failure, such as a full disk, does not stop the node.
   */
  static void store(Path storage, int port) {
    try {
      Files.writeString(PrivateFiles.prepare(storage.resolve(FILE)), port + "\n");
    } catch (IOException e) {
      LOG.info(
          "cannot store the port, so the next start takes another: {}", FailureText.describe(e));
    }
  }

  /** Returns the URL at which a client on this machine reaches the API. */
  static String url(SequencerSettings settings, int port) {
    boolean isLocal =
        List.of(ApiSettings.LOOPBACK, "0.0.0.0", "::", "[::]").contains(settings.host());
    String host = isLocal ? "localhost" : settings.host();
    String scheme = settings.access().tls().isPresent() ? "https" : "http";
    return scheme + "://" + HostAndPort.fromParts(host, port);
  }
}
