/** A shareable connection to Ethereum (L1), and options for paying there. Both are thread-safe. */
@NullMarked
package io.hotshot4j.ethereum;

import org.jspecify.annotations.NullMarked;
