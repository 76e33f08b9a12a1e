/** Connects a rollup node to a HotShot network and to L1. All classes are thread-safe. */
@NullMarked
package io.hotshot4j.adaptor;

import org.jspecify.annotations.NullMarked;
