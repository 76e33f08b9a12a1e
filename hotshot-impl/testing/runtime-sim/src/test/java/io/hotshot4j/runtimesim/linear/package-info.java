/** Checks that clients of a state machine see linearizable histories. Each run has one thread. */
@NullMarked
package io.hotshot4j.runtimesim.linear;

import org.jspecify.annotations.NullMarked;
