/**
 * A minimal HTTP client for our own servers, for warm-ups and benchmarks. Each serves one thread.
 */
@NullMarked
package io.hotshot4j.program.internal.loopback;

import org.jspecify.annotations.NullMarked;
