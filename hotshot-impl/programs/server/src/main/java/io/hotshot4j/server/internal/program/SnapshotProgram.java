package io.hotshot4j.server.internal.program;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.program.internal.commands.MemberKey;
import io.hotshot4j.program.internal.commands.MembersNode;
import io.hotshot4j.program.internal.commands.NodeUrl;
import io.hotshot4j.program.internal.commands.StateProgram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Asks a running node for a snapshot, and waits for it. */
@Command(
    name = "${bundle:program} snapshot",
    description = "Makes your running node take a snapshot now, from which other nodes can start.")
final class SnapshotProgram extends StateProgram {
  @Mixin private NodeUrl url = new NodeUrl();
  @Mixin private MemberKey key = new MemberKey();

  /**
   * Returns the bearer token with which an operator asks the node for a snapshot. Only the holder
   * of the node's key can compute it, and it authorizes nothing else.
   */
  static String token(KeyPair key, String nonce) {
    return Bytes.wrap(key.deriveSecret("snapshot " + nonce)).toHex();
  }

  @Override
  protected void run() {
    MembersNode node = url.node(names());
    String token = token(key.read(this), node.text("consent/nonce"));
    String height;
    do {
      height = node.post("snapshot", token);
    } while (height.isEmpty());
    say("the node offers a snapshot at height " + height);
  }
}
