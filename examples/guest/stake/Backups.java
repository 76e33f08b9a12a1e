package io.hotshot4j.examples.stake;

import io.hotshot4j.crypto.Secp256k1;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.chain.ChainTools;
import java.nio.file.Path;

/** Backs up or restores a member's blocks. The arguments are: backup|restore HOME FILE. */
final class Backups {
  public static void main(String[] args) {
    ChainTools tools =
        ChainTools.of(NodeHome.of(Path.of(args[1])))
            .crypto(Secp256k1.verifier(), Secp256k1.quorumScheme());
    if (args[0].equals("backup")) {
      tools.backup(Path.of(args[2]));
    } else {
      tools.restore(Path.of(args[2]));
    }
  }
}
