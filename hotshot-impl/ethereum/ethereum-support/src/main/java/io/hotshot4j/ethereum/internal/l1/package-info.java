/** Reads from Ethereum and sends transactions, through providers that may fail, throttle or lag. */
@NullMarked
package io.hotshot4j.ethereum.internal.l1;

import org.jspecify.annotations.NullMarked;
