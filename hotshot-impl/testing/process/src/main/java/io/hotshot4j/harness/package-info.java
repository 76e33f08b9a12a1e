/**
 * Starts programs and networks of sequencers as processes, and waits for conditions, for tests and
 * drills. One thread starts and stops a process; any thread may query it.
 */
@NullMarked
package io.hotshot4j.harness;

import org.jspecify.annotations.NullMarked;
