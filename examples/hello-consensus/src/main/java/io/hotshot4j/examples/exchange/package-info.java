/** The exchange of {@code doc/rollups/tutorial.md}. Any thread. */
@NullMarked
package io.hotshot4j.examples.exchange;

import org.jspecify.annotations.NullMarked;
