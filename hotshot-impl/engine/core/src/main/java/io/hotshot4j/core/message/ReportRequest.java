package io.hotshot4j.core.message;

import io.hotshot4j.api.types.Hash;

/**
 * Requests a {@link Report}. Sent by a member that has lost its safety record.
 *
 * @param nonce new at every start, so that reports from an earlier start cannot be replayed
 */
public record ReportRequest(Hash nonce) implements RequestMessage {}
