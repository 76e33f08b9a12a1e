package io.hotshot4j.examples.evmnode.bridge;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.examples.common.ProgramException;
import io.hotshot4j.examples.common.file.FileFaults;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import io.hotshot4j.support.internal.text.UserText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;

/** Reads the private key of an Ethereum account. */
public final class KeyFile {
  private static final String KEY = "(0[xX])?\\p{XDigit}{64}";

  private KeyFile() {}

  /**
   * Reads a file with 64 hex digits.
   *
   * @throws ProgramException whose message never contains a key
   */
  public static EthereumKey read(Path file) {
    if (String.valueOf(file.getFileName()).strip().matches(KEY) && !Files.exists(file)) {
      throw new ProgramException("expected the name of a key's file, not the key itself");
    }
    try {
      String digits = UserText.read(file, 1024).strip().replaceFirst("^0[xX]", "");
      return EthereumKey.of(Bytes.wrap(HexFormat.of().parseHex(digits)));
    } catch (IOException e) {
      throw new ProgramException("cannot read " + file + ": " + FileFaults.explain(e), e);
    } catch (IllegalArgumentException e) {
      // The cause might quote the secret.
      throw new ProgramException(file + " must hold a private key as 64 hex digits");
    }
  }
}
