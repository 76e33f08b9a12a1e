/** Tests of the nodes' options. */
@NullMarked
package io.hotshot4j.program.internal.options;

import org.jspecify.annotations.NullMarked;
