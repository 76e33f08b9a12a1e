/** An exchange for outside wallets; see {@code doc/guide/wallets.md}. Any thread. */
@NullMarked
package io.hotshot4j.examples.exchange;

import org.jspecify.annotations.NullMarked;
