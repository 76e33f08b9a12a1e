/**
 * A minimal HTTP client for this project's own servers, used to warm up the JVM and in benchmarks.
 * Each client instance is for one thread.
 */
@NullMarked
package io.hotshot4j.program.internal.loopback;

import org.jspecify.annotations.NullMarked;
