/**
 * The smallest complete example: four nodes in one JVM agree on a greeting. Start with {@link
 * io.hotshot4j.examples.hello.HelloConsensus}. Threads: each node runs its own.
 */
@NullMarked
package io.hotshot4j.examples.hello;

import org.jspecify.annotations.NullMarked;
