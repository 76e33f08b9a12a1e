/** A fuzz target that needs access to the package of the rollup client. */
@NullMarked
package io.hotshot4j.rollup;

import org.jspecify.annotations.NullMarked;
