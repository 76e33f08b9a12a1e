/**
 * The command-line programs. Options override environment variables, which override defaults. An
 * invalid value produces a one-line error and exit code 2. Only this package exits the process,
 * handles signals and writes to the standard streams.
 */
@NullMarked
package io.hotshot4j.examples.sequencer.cli;

import org.jspecify.annotations.NullMarked;
