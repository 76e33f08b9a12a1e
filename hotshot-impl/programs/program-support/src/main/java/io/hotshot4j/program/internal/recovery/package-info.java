/**
 * The command {@code recover}, which tells an operator how to recover a node, and the HTTP route
 * that it queries. The command runs on the main thread, and the route on the HTTP server's threads.
 */
@NullMarked
package io.hotshot4j.program.internal.recovery;

import org.jspecify.annotations.NullMarked;
