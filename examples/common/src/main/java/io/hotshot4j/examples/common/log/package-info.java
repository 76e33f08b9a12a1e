/** Log destinations and formats. */
@NullMarked
package io.hotshot4j.examples.common.log;

import org.jspecify.annotations.NullMarked;
