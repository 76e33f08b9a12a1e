/** Internal classes shared by the modules that deliver messages from L1. Not public API. */
@NullMarked
package io.hotshot4j.l1.internal;

import org.jspecify.annotations.NullMarked;
