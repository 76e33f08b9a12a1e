package io.hotshot4j.transport.cdn;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import java.util.List;

/** Builds the application's part of the genesis when a server bootstraps a network. */
@FunctionalInterface
public interface ApplicationGenesis {
  /** Leaves the application's part empty. */
  ApplicationGenesis NONE = (_, _) -> Bytes.EMPTY;

  /**
   * Returns the application's part. Called once, on a server thread; it must not throw.
   *
   * @param committee the initial members
   * @param memberData the data that each member sent, in committee order. It is untrusted, at most
   *     {@link CdnClientOptions#MAX_MEMBER_DATA} bytes per member.
   */
  Bytes of(Committee committee, List<Bytes> memberData);
}
