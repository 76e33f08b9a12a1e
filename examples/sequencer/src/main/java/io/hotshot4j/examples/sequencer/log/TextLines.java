package io.hotshot4j.examples.sequencer.log;

/**
 * The Logback encoder under its former class name, which operators' {@code logback.xml} files may
 * still use.
 *
 * @deprecated use {@link io.hotshot4j.server.internal.log.TextLines}
 */
@Deprecated
public final class TextLines extends io.hotshot4j.server.internal.log.TextLines {}
