/**
 * The protocol's value types. They are immutable, compared by content and thread-safe.
 *
 * <p>Everything that is hashed or signed is encoded by {@link
 * io.hotshot4j.api.types.CanonicalWriter}, with a domain tag, fixed field order and big-endian
 * integers. Signed bytes never use protobuf.
 */
@NullMarked
package io.hotshot4j.api.types;

import org.jspecify.annotations.NullMarked;
