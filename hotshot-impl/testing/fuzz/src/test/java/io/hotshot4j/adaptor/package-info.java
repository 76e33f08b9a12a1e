/** The fuzz target that needs the adaptor's package. */
@NullMarked
package io.hotshot4j.adaptor;

import org.jspecify.annotations.NullMarked;
