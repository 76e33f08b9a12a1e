/** A ledger that runs as a program without Ethereum, and its client. The nodes' threads call it. */
@NullMarked
package io.hotshot4j.examples.transfers;

import org.jspecify.annotations.NullMarked;
