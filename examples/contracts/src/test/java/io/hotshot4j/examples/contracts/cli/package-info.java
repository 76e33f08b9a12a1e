/** The command that {@code examples/bin/bridge-drill} runs. */
@NullMarked
package io.hotshot4j.examples.contracts.cli;

import org.jspecify.annotations.NullMarked;
