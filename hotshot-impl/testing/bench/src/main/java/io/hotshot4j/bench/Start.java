package io.hotshot4j.bench;

/** What {@code headline} starts in each round, in this order. Named as on the command line. */
enum Start {
  aeronMemory("Aeron Cluster, not synced", "--peer aeron --storage memory"),
  memory("Engine over the CDN, in memory", "--processes --storage memory"),
  tls(
      "Engine over the encrypted CDN, in memory",
      "--processes --transport cdntls --storage memory"),
  mesh("Engine over the TLS mesh, in memory", "--processes --transport mesh --storage memory"),
  aeronDurable("Aeron Cluster, durable", "--peer aeron --storage durable"),
  durable("Engine over the CDN, durable", "--processes --storage durable"),
  noFlags("Engine over the CDN, durable, no JVM flags", "--processes --storage durable"),
  jraft("SOFAJRaft, durable, 256 in flight", "--peer jraft --storage durable --window 256"),
  jraftAlone("SOFAJRaft, durable, 1 in flight", "--peer jraft --storage durable --window 1"),
  embedded("Embedded engine", ""),
  state("Rollup program", ""),
  defaults("Sequencers", ""),
  etcd("etcd", "");

  final String title;

  /** The options of {@code run}. Empty if it has another load. */
  final String options;

  Start(String title, String options) {
    this.title = title;
    this.options = options;
  }

  /** Returns the name of one of its figures among the samples. */
  String key(String figure) {
    return name() + ": " + figure;
  }
}
