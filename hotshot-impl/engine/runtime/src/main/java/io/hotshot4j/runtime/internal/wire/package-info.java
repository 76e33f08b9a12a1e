/**
 * Encodes messages as frames and decodes them. Protobuf is used only for the envelope; data that is
 * hashed or signed is embedded in it in the canonical encoding. Stateless and thread-safe.
 */
@NullMarked
package io.hotshot4j.runtime.internal.wire;

import org.jspecify.annotations.NullMarked;
