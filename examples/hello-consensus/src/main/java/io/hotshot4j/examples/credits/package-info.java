/** A state machine that takes messages from L1. */
@NullMarked
package io.hotshot4j.examples.credits;

import org.jspecify.annotations.NullMarked;
