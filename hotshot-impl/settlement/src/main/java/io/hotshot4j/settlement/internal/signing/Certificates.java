package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.ethereum.AbiWriter;
import java.io.IOException;

/**
 * A source of signed states. Its methods return the {@linkplain StateCertificate#arguments
 * arguments} for a contract, or throw an exception that names who has not signed.
 */
public interface Certificates {
  /**
   * The committee whose signatures a light client accepts.
   *
   * @param committee its hash
   */
  record Signers(long epoch, Hash committee) {}

  /** Returns the certificate of the state at a height of the current epoch. */
  AbiWriter at(Signers signers, long height) throws IOException, InterruptedException;

  /** Returns the certificate of the state at the end of a past epoch. */
  AbiWriter atEnd(Signers signers) throws IOException;
}
