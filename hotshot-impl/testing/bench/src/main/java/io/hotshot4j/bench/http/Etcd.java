package io.hotshot4j.bench.http;

import io.hotshot4j.bench.load.Child;
import io.hotshot4j.bench.load.Workspace;
import io.hotshot4j.program.internal.loopback.LoopbackClient;
import io.hotshot4j.testkit.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three etcd members with default settings, which sync every write. */
public final class Etcd implements AutoCloseable {
  private static final int MEMBERS = 3;

  private final Workspace workspace = new Workspace();
  private final List<Child> members = new ArrayList<>();
  private final List<Integer> ports = Stream.generate(FreePorts::next).limit(2 * MEMBERS).toList();

  private final ClientPool clients = new ClientPool(ports.subList(0, MEMBERS));

  /** Starts the members, and waits until they are healthy. */
  public Etcd() throws IOException, InterruptedException {
    String cluster =
        IntStream.range(0, MEMBERS)
            .mapToObj(i -> "m" + i + "=" + url(MEMBERS + i))
            .collect(Collectors.joining(","));
    try {
      for (int i = 0; i < MEMBERS; i++) {
        members.add(
            Child.start(
                "etcd",
                List.of(
                    "etcd",
                    "--name=m" + i,
                    "--data-dir=" + workspace.directory(i),
                    "--logger=zap",
                    "--log-level=error",
                    "--listen-client-urls=" + url(i),
                    "--advertise-client-urls=" + url(i),
                    "--listen-peer-urls=" + url(MEMBERS + i),
                    "--initial-advertise-peer-urls=" + url(MEMBERS + i),
                    "--initial-cluster=" + cluster)));
      }
      for (int port : ports()) {
        try (LoopbackClient api = new LoopbackClient(port)) {
          api.await("/health");
        }
      }
    } catch (IOException e) {
      close();
      throw new IOException("cannot start etcd; is it on the PATH? " + e.getMessage(), e);
    }
  }

  private String url(int index) {
    return "http://127.0.0.1:" + ports.get(index);
  }

  /** Returns the ports of the JSON gateways. */
  public List<Integer> ports() {
    return ports.subList(0, MEMBERS);
  }

  /** Puts a new key at one member, and then asks another for it every millisecond. */
  public void trip(int from, int length) throws IOException, InterruptedException {
    String key = "{\"key\":\"%016x\",".formatted(ThreadLocalRandom.current().nextLong());
    String value = Base64.getEncoder().encodeToString(Template.transaction(length));
    long start = System.nanoTime();
    post(from, "put", key + "\"value\":\"" + value + "\"}");
    while (!post(from + 1, "range", key + "\"serializable\":true}").contains(value)) {
      if (System.nanoTime() - start > TimeUnit.MINUTES.toNanos(1)) {
        throw new IOException("etcd has not served a key within a minute");
      }
      Thread.sleep(1);
    }
  }

  private String post(int member, String method, String json)
      throws IOException, InterruptedException {
    byte[] body = json.getBytes(StandardCharsets.US_ASCII);
    return clients
        .use(own -> own.get(member % MEMBERS).post("/v3/kv/" + method, body))
        .orElseThrow(() -> new IOException("etcd has refused a " + method));
  }

  /** Returns the CPU time of all members. */
  public double cpuSeconds() {
    return members.stream().mapToDouble(Child::cpuSeconds).sum();
  }

  @Override
  public void close() {
    clients.close();
    members.forEach(Child::signalKill);
    members.forEach(Child::close);
    workspace.close();
  }
}
