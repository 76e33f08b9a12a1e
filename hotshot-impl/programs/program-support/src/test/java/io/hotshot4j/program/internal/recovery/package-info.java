/** Tests of the advice for a recovery. */
@NullMarked
package io.hotshot4j.program.internal.recovery;

import org.jspecify.annotations.NullMarked;
