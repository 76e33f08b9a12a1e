/** Typed calls (Java records) and typed tables, built on the byte-oriented state machine API. */
@NullMarked
package io.hotshot4j.state.typed;

import org.jspecify.annotations.NullMarked;
