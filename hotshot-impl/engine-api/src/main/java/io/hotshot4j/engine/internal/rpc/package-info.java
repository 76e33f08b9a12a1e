/** JSON-RPC over HTTP, with limits on time and size. Calls block, and may be made on any thread. */
@NullMarked
package io.hotshot4j.engine.internal.rpc;

import org.jspecify.annotations.NullMarked;
