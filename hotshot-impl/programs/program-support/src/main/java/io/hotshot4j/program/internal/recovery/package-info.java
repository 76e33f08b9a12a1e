/** The command {@code recover}, on the main thread, and its route, on the HTTP server's threads. */
@NullMarked
package io.hotshot4j.program.internal.recovery;

import org.jspecify.annotations.NullMarked;
