/**
 * The API through which a host program controls a node.
 *
 * <p>A node is created with the builder in {@code hotshot-runtime} and passes through the states in
 * {@link io.hotshot4j.api.NodeState}. All methods of {@link io.hotshot4j.api.HotShotNode} are
 * thread-safe. Expected outcomes are returned as values; an exception indicates a bug in the caller
 * or a node that cannot continue. {@code close()} stops every thread that the library started, and
 * the library changes no global state in the host JVM.
 */
@NullMarked
package io.hotshot4j.api;

import org.jspecify.annotations.NullMarked;
