package io.hotshot4j.state;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.node.NodeHome;
import java.nio.file.Path;

/**
 * The home directory of one node. This is a thin wrapper of {@link NodeHome}, which has more
 * methods.
 */
public final class Home {
  final NodeHome directory;

  private Home(NodeHome directory) {
    this.directory = directory;
  }

  /** Returns the home in a directory, without accessing it. */
  public static Home of(Path directory) {
    return new Home(NodeHome.of(directory));
  }

  /** See {@link NodeHome#withPassword}. */
  public Home withPassword(char[] secret) {
    return new Home(directory.withPassword(secret));
  }

  /** See {@link NodeHome#publicKey}. */
  public PublicKey publicKey() {
    return directory.publicKey();
  }
}
