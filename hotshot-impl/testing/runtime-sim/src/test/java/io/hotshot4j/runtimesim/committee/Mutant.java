package io.hotshot4j.runtimesim.committee;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.settlement.Settlement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Breaks one rule in every node, by altering the calls between the real parts. */
enum Mutant {
  NONE(""),
  /** Settlement takes every block for valid, and so signs the tree of the original blocks. */
  SIGNS_VOID_BLOCKS("D1"),
  /** Members vote for an announced entry without its payload, against W2. */
  VOTES_WITHOUT_ENTRY("D2"),
  /** A node prunes up to its snapshot, whatever the retention. */
  IGNORES_RETENTION("D3");

  /** The property that it violates. */
  final String property;

  Mutant(String property) {
    this.property = property;
  }

  /** Returns the extension to add in place of a node's settlement, after the others. */
  NodeExtension around(Settlement real) {
    return Alteration.of(
        NodeExtension.class,
        real,
        (method, arguments) -> {
          if (this == SIGNS_VOID_BLOCKS && method.equals("attach")) {
            arguments[1] = withoutVoidBlocks((HotShotNode) arguments[1]);
          } else if (this == VOTES_WITHOUT_ENTRY && method.equals("wrapApplication")) {
            arguments[1] = Alteration.of((Application) arguments[1], Mutant::hidingEntries);
          } else if (this == IGNORES_RETENTION && method.equals("options")) {
            arguments[1] = ((NodeOptions) arguments[1]).withRetainedBlocks(1);
          }
          return null;
        });
  }

  /** Members notices if it is never asked, so it is asked about another header. */
  private static @Nullable Object hidingEntries(String method, Object[] arguments) {
    if (method.equals("needsPayload")) {
      arguments[0] = BlockHeader.closing();
    }
    return null;
  }

  private static HotShotNode withoutVoidBlocks(HotShotNode real) {
    Payload valid = Payload.of(List.of(World.transaction(7, "any")));
    return Alteration.of(
        HotShotNode.class,
        real,
        (method, arguments) ->
            method.equals("decided")
                ? real.decided((BlockHeight) arguments[0])
                    .map(it -> new DecidedBlock(it.block(), valid, it.proof()))
                : null);
  }
}
