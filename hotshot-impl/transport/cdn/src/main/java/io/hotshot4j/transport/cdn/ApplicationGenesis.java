package io.hotshot4j.transport.cdn;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import java.util.List;

/** Makes the application's part of the genesis when a server founds a network. */
@FunctionalInterface
public interface ApplicationGenesis {
  /** Nothing. */
  ApplicationGenesis NONE = (committee, memberData) -> Bytes.EMPTY;

  /**
   * Called once, on the server's thread; what it throws is a defect.
   *
   * @param committee the founding members
   * @param memberData what each has brought, in the same order; hostile bytes, at most {@link
   *     CdnClientOptions#MAX_MEMBER_DATA} of one member and none of older releases
   */
  Bytes of(Committee committee, List<Bytes> memberData);
}
