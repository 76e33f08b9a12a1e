package io.hotshot4j.bench;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.bench.load.Counters;
import io.hotshot4j.bench.load.LoadServer;
import io.hotshot4j.bench.load.LoadTransaction;
import io.hotshot4j.bench.load.Loaded;
import io.hotshot4j.bench.load.Outbox;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.transport.cdn.CdnClient;
import java.nio.file.Path;

/** A node as an embedder starts it, with default settings. */
record EmbeddedMember(Node node) implements Loaded {
  static final int PAYLOAD = 1024;

  /** Takes the index, the CDN server's port, the genesis in hexadecimal, and the home. */
  public static void main(String[] arguments) throws Exception {
    int index = Integer.parseInt(arguments[0]);
    Outbox outbox = new Outbox();
    NodeHome home = NodeHome.of(Path.of(arguments[3]));
    try {
      home.nextStart().markNewKey(Ed25519.insecureKeyPair(index).publicKey());
    } catch (NoSuchMethodError _) {
      // The jars are those of release 8, where any key founds a network.
    }
    Node.Builder builder =
        Node.builder(home)
            .genesis(Genesis.decode(Bytes.ofHex(arguments[2])))
            .key(Ed25519.insecureKeyPair(index))
            .transport(run -> CdnClient.connect(run, "tcp://127.0.0.1:" + arguments[1]))
            .application(_ -> new LoadApplication(index, PAYLOAD, outbox::decided));
    try (LoadServer server = new LoadServer();
        Node node = builder.warmUp().start()) {
      while (!node.readiness().isReady()) {
        Thread.sleep(20);
      }
      server.serve(new EmbeddedMember(node), outbox, LoadTransaction.ID_BYTES + PAYLOAD);
    }
  }

  @Override
  public void submit(byte[] packed, int length) {
    for (int at = 0; at < packed.length; at += length) {
      node.engine().submit(Transaction.of(Bytes.wrap(packed, at, length)));
    }
  }

  @Override
  public Counters counters() {
    return new Counters(
        node.engine().status().view().value(), 0, 0, Counters.gcMillisOfThisJvm(), 0);
  }
}
