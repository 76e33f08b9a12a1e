/** Tests. */
@NullMarked
package io.hotshot4j.query.internal.app;

import org.jspecify.annotations.NullMarked;
