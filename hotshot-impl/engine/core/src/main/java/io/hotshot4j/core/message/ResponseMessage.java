package io.hotshot4j.core.message;

/**
 * Answers a {@link RequestMessage}, unless that is for a share, which comes as a {@link VidShare}.
 */
public sealed interface ResponseMessage extends Message
    permits BlockResponse, RangeResponse, SnapshotResponse, Report {}
