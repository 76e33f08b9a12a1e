package io.hotshot4j.core.message;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;

/**
 * A member's share of a dispersed payload, sent by the leader or in reply to a {@link
 * ShareRequest}. It needs no signature, because it is verified against a commitment in the leaf
 * that the leader signs. Until that leaf is known, an unrequested share is kept only if it is the
 * receiver's own and the view's leader sent it.
 *
 * @param view the block's view
 * @param vid the commitment to all shares
 * @param member the index of the member that the share belongs to
 * @param common the data common to all shares of the payload, as encoded by the VID scheme
 * @param share the share and its proof, as encoded by the VID scheme
 */
public record VidShare(View view, Hash vid, int member, Bytes common, Bytes share)
    implements PayloadMessage {}
