package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.program.internal.http.ApiError;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * The source of a WebSocket block stream, which produces the messages for each block height.
 *
 * @param name identifies the content; streams with the same name share their messages
 * @param isBinary whether the messages are binary instead of JSON
 * @param messages returns a height's messages, which may be none. It returns empty while they may
 *     still arrive, and throws an {@link ApiError} if they never will
 */
record StreamFeed(String name, boolean isBinary, LongFunction<Optional<List<Bytes>>> messages) {}
