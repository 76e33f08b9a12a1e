/**
 * The signature SPIs. All members of a network must use the same suite: if they differ on any edge
 * case, they can disagree about which certificates are valid.
 */
@NullMarked
package io.hotshot4j.api.crypto;

import org.jspecify.annotations.NullMarked;
