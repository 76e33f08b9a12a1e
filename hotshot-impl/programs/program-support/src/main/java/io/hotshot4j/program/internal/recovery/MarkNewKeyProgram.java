package io.hotshot4j.program.internal.recovery;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.node.NodeHome;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Declares that a key has never signed. */
@Command(
    name = "${bundle:program} mark-new-key",
    description =
        "Declares that the node's key has never signed in its network, so that the member signs at"
            + " once. Run it once, for each founder of a new network, or for a late member that waits"
            + " because the others are no quorum. It is not for a lost disk, after which the member"
            + " could vote twice. Starts no node, and fails if the member has run in DIR.")
final class MarkNewKeyProgram extends PrepareProgram {
  @Mixin private OwnKey key = new OwnKey();

  @Override
  String prepare(NodeHome home) {
    PublicKey own = key.read(home, this);
    home.nextStart().markNewKey(own);
    return "marked the key " + own + " as new";
  }
}
