package io.hotshot4j.crypto;

import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.file.SecretFiles;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Reads and writes private keys as PKCS#8 PEM files (RFC 8410), compatible with {@code openssl
 * pkey}. With a password, they are encrypted using PBES2 with PBKDF2-HMAC-SHA256 and AES-256-CBC.
 */
public final class KeyFiles {
  /** The maximum size of a key file. */
  public static final int MAX_FILE_BYTES = 64 * 1024;

  private KeyFiles() {}

  /**
   * Atomically creates a key file that only its owner can read.
   *
   * @param password encrypts the key if present; the caller is responsible for wiping it
   * @throws KeyFileException if the file exists, the password is empty, or writing fails
   */
  public static void write(Path file, KeyPair pair, Optional<char[]> password)
      throws KeyFileException {
    writeDer(file, () -> Pkcs8.encode(pair), password);
  }

  /** Writes a key of any algorithm, and wipes its PKCS#8 encoding. */
  static void writeDer(Path file, Supplier<byte[]> key, Optional<char[]> password)
      throws KeyFileException {
    if (password.isPresent() && password.get().length == 0) {
      throw new KeyFileException(file, "the password is empty; use a non-empty password or none");
    }
    byte[] pem = encode(key.get(), password);
    try {
      DurableFiles.createPrivate(file, pem);
    } catch (FileAlreadyExistsException e) {
      throw new KeyFileException(
          file, "it already exists and will not be overwritten; choose another name or move it", e);
    } catch (IOException e) {
      throw new KeyFileException(file, "it cannot be written: " + FailureText.describe(e), e);
    } finally {
      Arrays.fill(pem, (byte) 0);
    }
  }

  /**
   * Reads a key pair from a key file. If other users can read the file, this removes their
   * permissions, or fails if it cannot. A group may read a file that belongs to root.
   *
   * @param password required for an encrypted file, and an error otherwise; the caller should wipe
   *     it
   * @throws KeyFileException if the key cannot be read; the message gives the reason
   */
  public static KeyPair read(Path file, Optional<char[]> password) throws KeyFileException {
    return read(file, password, Pem::parse, Pkcs8::decode);
  }

  /** Decodes a file's content, or the PKCS#8 encoding of one algorithm. */
  interface Decoder<K> {
    K decode(byte[] encoded) throws Pkcs8Exception;
  }

  static <K> K read(Path file, Optional<char[]> password, Decoder<Pem> format, Decoder<K> decoder)
      throws KeyFileException {
    byte[] content = content(file);
    try {
      Pem pem = format.decode(content);
      // Only now, so that a wrong path does not change the permissions of some other file.
      requirePrivate(file);
      byte[] der = decrypt(pem, password);
      try {
        return decoder.decode(der);
      } finally {
        Arrays.fill(der, (byte) 0);
        Arrays.fill(pem.content(), (byte) 0);
      }
    } catch (Pkcs8Exception e) {
      throw new KeyFileException(file, e.problem(), e.getCause());
    } finally {
      Arrays.fill(content, (byte) 0);
    }
  }

  private static byte[] encode(byte[] der, Optional<char[]> password) {
    try {
      return password.isPresent()
          ? new Pem(Pem.ENCRYPTED, Pbes2.encrypt(der, password.get())).encoded()
          : new Pem(Pem.PLAIN, der).encoded();
    } finally {
      Arrays.fill(der, (byte) 0);
    }
  }

  private static byte[] decrypt(Pem pem, Optional<char[]> password) throws Pkcs8Exception {
    boolean hasPassword = password.filter(it -> it.length > 0).isPresent();
    if (pem.label().equals(Pem.PLAIN)) {
      if (hasPassword) {
        throw new Pkcs8Exception(
            "a password was given, but the key is not encrypted; remove the password, or encrypt"
                + " the key with 'openssl pkcs8 -topk8'");
      }
      return pem.content().clone();
    }
    if (!hasPassword) {
      throw new Pkcs8Exception("it is encrypted and needs a password, but none was given");
    }
    try {
      return Pbes2.decrypt(pem.content(), password.get());
    } catch (Pkcs8Exception e) {
      throw e.getCause() instanceof GeneralSecurityException && hasSpaceAround(password.get())
          ? new Pkcs8Exception(
              e.problem()
                  + "; note that the password begins or ends with white space, which is"
                  + " significant",
              e)
          : e;
    }
  }

  /**
   * Returns whether the password begins or ends with white space. Editors and Windows leave some at
   * the end of a line, and it is rarely intended.
   */
  private static boolean hasSpaceAround(char[] password) {
    return password.length > 0
        && (Character.isWhitespace(password[0])
            || Character.isWhitespace(password[password.length - 1]));
  }

  private static void requirePrivate(Path file) throws KeyFileException {
    try {
      SecretFiles.requirePrivate(file);
    } catch (IOException e) {
      throw new KeyFileException(file, FailureText.text(e), e);
    }
  }

  private static byte[] content(Path file) throws KeyFileException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] content = in.readNBytes(MAX_FILE_BYTES + 1);
      if (content.length > MAX_FILE_BYTES) {
        throw new KeyFileException(
            file, "it is longer than " + MAX_FILE_BYTES + " bytes, the limit for a key file");
      }
      return content;
    } catch (KeyFileException e) {
      throw e;
    } catch (NoSuchFileException e) {
      throw new KeyFileException(file, "it does not exist", e);
    } catch (IOException e) {
      throw new KeyFileException(file, "it cannot be read: " + FailureText.describe(e), e);
    }
  }
}
