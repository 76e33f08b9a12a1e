package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.examples.common.http.ApiError;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * What a stream consists of: one message for each height.
 *
 * @param name says what the messages are; streams of one name have the same
 * @param isBinary whether they are bytes, not JSON
 * @param messages gives the one for a height; absent while it may still come, an {@link ApiError}
 *     if it will not
 */
record StreamFeed(String name, boolean isBinary, LongFunction<Optional<Bytes>> messages) {}
