package io.hotshot4j.bench.http;

import io.hotshot4j.program.internal.loopback.LoopbackClient;
import java.io.IOException;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;

/** Connections to the APIs of all members, one set for each concurrent use. Any thread. */
public final class ClientPool implements AutoCloseable {
  private final List<Integer> ports;
  private final Deque<List<LoopbackClient>> spare = new ConcurrentLinkedDeque<>();

  /** Sends requests over one set of connections. */
  public interface Use<T> {
    T on(List<LoopbackClient> members) throws IOException, InterruptedException;
  }

  public ClientPool(List<Integer> ports) {
    this.ports = ports;
  }

  public <T> T use(Use<T> requests) throws IOException, InterruptedException {
    List<LoopbackClient> own =
        Objects.requireNonNullElseGet(
            spare.poll(), () -> ports.stream().map(LoopbackClient::new).toList());
    try {
      return requests.on(own);
    } finally {
      spare.push(own);
    }
  }

  @Override
  public void close() {
    spare.forEach(each -> each.forEach(LoopbackClient::close));
  }
}
