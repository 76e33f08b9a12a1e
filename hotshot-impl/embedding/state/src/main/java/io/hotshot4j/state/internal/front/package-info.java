/**
 * Turns callers' transactions and reads into requests, and answers them. On the thread of the
 * {@link io.hotshot4j.state.internal.front.FrontendEnvironment} unless stated otherwise.
 */
@NullMarked
package io.hotshot4j.state.internal.front;

import org.jspecify.annotations.NullMarked;
