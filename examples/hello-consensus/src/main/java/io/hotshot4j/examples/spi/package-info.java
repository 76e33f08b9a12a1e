/** The transport and the storage of {@code doc/embedding/spi.md}. Thread-safe. */
@NullMarked
package io.hotshot4j.examples.spi;

import org.jspecify.annotations.NullMarked;
