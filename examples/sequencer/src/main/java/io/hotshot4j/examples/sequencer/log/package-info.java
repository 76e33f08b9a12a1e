/** Keeps the Logback encoder available under its former class name. Thread-safe. */
@NullMarked
package io.hotshot4j.examples.sequencer.log;

import org.jspecify.annotations.NullMarked;
