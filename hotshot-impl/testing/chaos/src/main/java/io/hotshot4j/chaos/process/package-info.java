/**
 * Scenarios with networks of real processes. Each runs on a {@code Trial}, which one thread drives.
 * Clients and watchers have daemon threads, which end with the trial.
 */
@NullMarked
package io.hotshot4j.chaos.process;

import org.jspecify.annotations.NullMarked;
