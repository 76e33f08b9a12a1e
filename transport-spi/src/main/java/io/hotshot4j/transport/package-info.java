/**
 * The contract between the consensus engine and the transport that carries its frames.
 *
 * <p>A transport may lose, duplicate, delay and reorder frames; it must not alter them. The engine
 * does not trust the transport: signatures inside a frame prove its authorship, so a faulty
 * transport can delay consensus but cannot break safety.
 *
 * <ul>
 *   <li><b>Nullness</b>: nothing is nullable unless annotated.
 *   <li><b>Buffers</b>: a frame is the remaining bytes of a heap buffer ({@code hasArray()}). Once
 *       it has been handed over, in either direction, neither side may modify it and both may keep
 *       it indefinitely. Many receivers may share the bytes of one buffer. Each still gets its own
 *       position and limit, as from {@code duplicate}. Sending leaves those of the sender
 *       unchanged.
 *   <li><b>Back-pressure</b> is reported as a return value ({@link
 *       io.hotshot4j.transport.SendResult}, {@link io.hotshot4j.transport.Admission}), never by
 *       throwing or blocking.
 *   <li><b>Lifecycle</b>: nothing is delivered before {@code start} is called or after {@code
 *       close} has returned. {@code close} is idempotent and may be called from any thread.
 * </ul>
 */
@NullMarked
package io.hotshot4j.transport;

import org.jspecify.annotations.NullMarked;
