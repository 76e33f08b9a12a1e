/** Code that the example programs share. */
@NullMarked
package io.hotshot4j.examples.common;

import org.jspecify.annotations.NullMarked;
