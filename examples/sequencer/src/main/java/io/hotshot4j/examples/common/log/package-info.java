/** Keeps the Logback encoder available under its former class name. Thread-safe. */
@NullMarked
package io.hotshot4j.examples.common.log;

import org.jspecify.annotations.NullMarked;
