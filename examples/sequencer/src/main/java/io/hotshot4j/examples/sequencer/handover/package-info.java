/**
 * Collects and keeps each committee's signatures on the state at the end of its epoch. Contracts
 * need them to follow the change, possibly long after the signers have destroyed their keys.
 *
 * <p>One thread of {@link io.hotshot4j.examples.sequencer.handover.Handovers} does the work.
 * Transport threads only queue messages, and HTTP threads read immutable results.
 */
@NullMarked
package io.hotshot4j.examples.sequencer.handover;

import org.jspecify.annotations.NullMarked;
