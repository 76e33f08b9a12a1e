/** A replicated ledger. The node's threads run the rules, and Spring's serve the routes. */
@NullMarked
package io.hotshot4j.examples.ledger;

import org.jspecify.annotations.NullMarked;
