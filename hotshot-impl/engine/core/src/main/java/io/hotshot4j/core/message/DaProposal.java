package io.hotshot4j.core.message;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.View;

/**
 * Carries a payload to the nodes that store it. It needs no signature, because the leaf that the
 * leader signs commits to it. Until that leaf is known, it is kept only if the view's leader sent
 * it.
 *
 * @param view the view that the payload is for
 * @param payload the encoded payload, not empty
 */
public record DaProposal(View view, Bytes payload) implements PayloadMessage {}
