/** The log of a program: where it goes and what its lines look like. */
@NullMarked
package io.hotshot4j.examples.common.log;

import org.jspecify.annotations.NullMarked;
