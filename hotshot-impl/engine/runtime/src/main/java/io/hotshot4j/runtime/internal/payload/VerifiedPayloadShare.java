package io.hotshot4j.runtime.internal.payload;

import io.hotshot4j.vid.VidCommon;
import io.hotshot4j.vid.VidShare;

/**
 * A share whose proof has been verified.
 *
 * @param common the data that all shares of the payload have in common
 * @param share the shares of one member
 */
public record VerifiedPayloadShare(VidCommon common, VidShare share) {}
