package io.hotshot4j.core.message;

/** Asks one peer for something that it has stored. */
public sealed interface RequestMessage extends Message
    permits BlockRequest, RangeRequest, ShareRequest, SnapshotRequest, ReportRequest {}
