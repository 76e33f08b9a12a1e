/**
 * Changes of members, as {@code doc/spec/members.md} specifies them: the signed change, its way
 * through block headers, and the state that results. The applications are called on the engine's
 * application thread, {@link Members} is thread-safe, and everything else is immutable.
 */
@NullMarked
package io.hotshot4j.examples.sequencer.members;

import org.jspecify.annotations.NullMarked;
