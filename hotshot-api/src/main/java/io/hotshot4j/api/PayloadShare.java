package io.hotshot4j.api;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;

/**
 * A member's share of a dispersed payload. Anyone who has the commitment can verify it.
 *
 * @param commitment the commitment to all shares, equal to the header's {@code vidCommitment}
 * @param member the index of the member that the share belongs to
 * @param common the data common to all shares, encoded as in the dispersal specification
 * @param share the share and its proof, encoded as in the dispersal specification
 */
public record PayloadShare(Hash commitment, int member, Bytes common, Bytes share) {}
