/** The state machine of {@code doc/embedding/state-machine.md}. The node calls it on one thread. */
@NullMarked
package io.hotshot4j.examples.stock;

import org.jspecify.annotations.NullMarked;
