package io.hotshot4j.examples.cdn;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.transport.cdn.CdnClient;
import java.nio.file.Path;

/** A node that connects to a CDN server on this machine. */
record CdnNode(int port, Genesis genesis, CryptoSuite crypto, Path directory) {
  Node start(Application application, NodeOptions options) {
    return Node.builder(NodeHome.of(directory))
        .genesis(genesis)
        .crypto(crypto) // without this, the node uses the key in its home
        .transport(run -> CdnClient.connect(run, "tcp://127.0.0.1:" + port))
        .application(_ -> application)
        .options(_ -> options)
        .start(); // waits for the start signal
  }
}
