package io.hotshot4j.engine;

import io.hotshot4j.api.types.Block;

/** An execution block, and the HotShot block whose payload it is. */
record EmbeddedExecutionBlock(ExecutionBlock block, Block carrier) {
  Tip tip() {
    return Tip.of(block, carrier);
  }

  long number() {
    return block.number();
  }
}
