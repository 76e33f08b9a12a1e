package io.hotshot4j.program.internal.members;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.node.EthereumFields;
import io.hotshot4j.node.members.ChangeFile;
import io.hotshot4j.program.internal.ProgramException;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Reads and formats genesis files whose members have Ed25519 keys and may have Ethereum addresses
 * ({@link EthereumFields}).
 */
public final class GenesisFile {
  private GenesisFile() {}

  /** Formats a genesis as the content of a genesis file. */
  public static String format(Genesis genesis) {
    return io.hotshot4j.storage.GenesisFile.format(genesis);
  }

  /**
   * Reads a genesis file.
   *
   * @throws ProgramException if the file is unreadable or invalid
   */
  public static Genesis read(Path file) {
    try {
      return io.hotshot4j.storage.GenesisFile.read(file, new Ethereum());
    } catch (HotShotException e) {
      throw new ProgramException(
          String.valueOf(e.getMessage()), Objects.requireNonNullElse(e.getCause(), e));
    }
  }

  /**
   * Parses the content of a genesis file.
   *
   * @throws IllegalArgumentException if the content is invalid
   */
  public static Genesis parse(String text) {
    return io.hotshot4j.storage.GenesisFile.parse(text, new Ethereum());
  }

  private static final class Ethereum extends EthereumFields {
    @Override
    public PublicKey key(String hex) {
      return ChangeFile.parseKey(hex);
    }
  }
}
