/**
 * The state machine interface that an application implements, and the types that are passed to it.
 * The node calls the machine on the application thread, one call at a time.
 */
@NullMarked
package io.hotshot4j.state.machine;

import org.jspecify.annotations.NullMarked;
