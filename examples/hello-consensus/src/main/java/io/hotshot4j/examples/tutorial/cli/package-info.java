/** Follows {@code doc/rollups/tutorial.md}, for {@code examples/demo --exchange}. One thread. */
@NullMarked
package io.hotshot4j.examples.tutorial.cli;

import org.jspecify.annotations.NullMarked;
