/**
 * Limits on the JDK's HTTP client: the size of a response, and the lifetime of its threads. Called
 * on any thread.
 */
@NullMarked
package io.hotshot4j.client.internal.http;

import org.jspecify.annotations.NullMarked;
