/** A proof-of-stake ledger in SQLite, which continues an old chain with its keys and own pool. */
@NullMarked
package io.hotshot4j.examples.stake;

import org.jspecify.annotations.NullMarked;
