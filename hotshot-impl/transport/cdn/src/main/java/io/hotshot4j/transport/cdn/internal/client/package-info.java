/** The CDN client. It runs on one event loop, except that any thread may send and close. */
@NullMarked
package io.hotshot4j.transport.cdn.internal.client;

import org.jspecify.annotations.NullMarked;
