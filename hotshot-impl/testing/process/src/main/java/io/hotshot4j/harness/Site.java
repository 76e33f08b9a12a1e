package io.hotshot4j.harness;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The machines that the guides name, in one directory. No process outlives {@link #close}. */
public final class Site implements AutoCloseable {
  private final Path directory;
  private final Map<String, Machine> machines = new ConcurrentHashMap<>();

  private volatile String cdnKey = "$1";

  public Site(Path directory) {
    this.directory = directory;
  }

  /** Returns the machine {@code NAME.example}. The names nats-1 and nats1 are the same. */
  public Machine machine(String name) {
    return machines.computeIfAbsent(
        name.replace("-", ""), host -> new Machine(this, host, directory.resolve(host)));
  }

  /** Sets the public key of the CDN server, in hex. */
  public void cdnKey(String key) {
    cdnKey = key;
  }

  String withCdnKey(String text) {
    return text.replaceAll("(?<=tls://)(\\p{XDigit}{64})(?=@cdn\\.example)", cdnKey);
  }

  @Override
  public void close() {
    machines.values().forEach(Machine::kill);
  }
}
