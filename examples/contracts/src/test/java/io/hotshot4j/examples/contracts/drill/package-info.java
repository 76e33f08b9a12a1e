/** The drill of a state machine's bridge: real processes, load, faults, and an audit from L1. */
@NullMarked
package io.hotshot4j.examples.contracts.drill;

import org.jspecify.annotations.NullMarked;
