/**
 * Verifies downloaded API responses offline, trusting only a genesis file. All classes are
 * immutable and thread-safe.
 */
@NullMarked
package io.hotshot4j.examples.sequencer.verify;

import org.jspecify.annotations.NullMarked;
