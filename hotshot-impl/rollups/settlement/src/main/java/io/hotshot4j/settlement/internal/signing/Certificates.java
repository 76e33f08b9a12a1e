package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import java.io.IOException;

/**
 * A source of states that a quorum has signed for the light client on L1. Its methods return the
 * {@linkplain StateCertificate#arguments arguments} for a contract, or throw an exception that
 * names who has not signed.
 */
public interface Certificates {
  /**
   * The committee whose signatures a light client accepts.
   *
   * @param committee its hash
   */
  record Signers(long epoch, Hash committee) {}

  /** Thrown if too few members have signed. Another source may complete the certificate. */
  final class IncompleteException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient StateCertificate certificate;

    IncompleteException(StateCertificate certificate, String message) {
      super(message);
      this.certificate = certificate;
    }

    /** Returns the incomplete certificate, with the signatures that have arrived. */
    public StateCertificate certificate() {
      return certificate;
    }
  }

  /**
   * Returns a quorum's signatures on the state at a height of the current epoch, as call arguments.
   */
  AbiWriter at(Signers signers, long height) throws IOException, InterruptedException;

  /** Returns a quorum's signatures on the state at a past epoch's last block, as call arguments. */
  AbiWriter atEnd(Signers signers) throws IOException;
}
