/**
 * The joint recovery after several lost safety records; see {@code doc/spec/recovery.md}. The
 * operator's consent and the abandoned views are in {@code context}, because {@code start} and
 * {@code signing} need them too.
 */
@NullMarked
package io.hotshot4j.runtime.internal.jointrecovery;

import org.jspecify.annotations.NullMarked;
