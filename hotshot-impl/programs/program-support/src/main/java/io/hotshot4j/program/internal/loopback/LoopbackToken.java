package io.hotshot4j.program.internal.loopback;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotshot4j.program.internal.http.Access;
import io.hotshot4j.support.internal.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * A random bearer token that keeps other local programs from submitting transactions to a temporary
 * server, such as one that runs only to warm up the JVM.
 */
public final class LoopbackToken {
  private final String token = UUID.randomUUID().toString();

  /** Writes the token into the server's directory, and returns settings that require it. */
  public Access requireIn(Path directory) throws IOException {
    Path file = directory.resolve(".tokens");
    DurableFiles.createPrivate(file, ("warm-up " + token).getBytes(UTF_8));
    return new Access(Optional.empty(), Optional.of(file));
  }

  /** Returns a client for a local port that sends this token with each POST request. */
  public LoopbackClient client(int port) {
    return new LoopbackClient(port, "Authorization: Bearer " + token + "\r\n");
  }
}
