/**
 * Backup, restore, check, export and import of a node's home, through {@link
 * io.hotshot4j.node.chain.ChainTools}. A job runs on the calling thread, and verifies blocks in
 * parallel on temporary threads of its own.
 */
@NullMarked
package io.hotshot4j.node.chain;

import org.jspecify.annotations.NullMarked;
