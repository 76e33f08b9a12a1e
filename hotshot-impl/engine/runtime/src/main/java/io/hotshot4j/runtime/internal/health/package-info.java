/**
 * Determines whether a node is ready, and detects that it is stalled: a callback of the application
 * is overdue, or work is pending and nothing is decided. The checks for stalls run on a loop of
 * their own, because any other may be blocked.
 */
@NullMarked
package io.hotshot4j.runtime.internal.health;

import org.jspecify.annotations.NullMarked;
