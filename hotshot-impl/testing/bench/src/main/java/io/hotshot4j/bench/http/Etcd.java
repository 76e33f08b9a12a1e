package io.hotshot4j.bench.http;

import io.hotshot4j.bench.load.Child;
import io.hotshot4j.bench.load.Workspace;
import io.hotshot4j.testkit.FreePorts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three etcd members with default settings, which sync every write. */
public final class Etcd implements AutoCloseable {
  private static final int MEMBERS = 3;

  private final Workspace workspace = new Workspace();
  private final List<Child> members = new ArrayList<>();
  private final List<Integer> ports = Stream.generate(FreePorts::next).limit(2 * MEMBERS).toList();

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
        try (Api api = new Api(port)) {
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

  /** Returns the CPU time of all members. */
  public double cpuSeconds() {
    return members.stream().mapToDouble(Child::cpuSeconds).sum();
  }

  @Override
  public void close() {
    members.forEach(Child::end);
    members.forEach(Child::close);
    workspace.close();
  }
}
