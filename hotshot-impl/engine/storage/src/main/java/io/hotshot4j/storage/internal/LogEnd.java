package io.hotshot4j.storage.internal;

/**
 * The state of the log at the current end of a segment.
 *
 * @param segment the segment
 * @param records the number of records in it
 * @param sequence the sequence number of its last frame
 * @param safetySequence the sequence number of the safety record that was durable when that frame
 *     was written
 */
record LogEnd(Segment segment, int records, long sequence, long safetySequence) {}
