/** The calls that all parts of an adaptor make to HotShot. They are thread-safe. */
@NullMarked
package io.hotshot4j.adaptor.internal;

import org.jspecify.annotations.NullMarked;
