/** The exchange of {@code doc/guide/tutorial.md}. Any thread. */
@NullMarked
package io.hotshot4j.examples.exchange;

import org.jspecify.annotations.NullMarked;
