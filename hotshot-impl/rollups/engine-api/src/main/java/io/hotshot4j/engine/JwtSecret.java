package io.hotshot4j.engine;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.support.internal.file.SecretFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The key that a node shares with its execution client to authenticate Engine API calls. */
public final class JwtSecret {
  private static final int LENGTH = 32;
  private static final int MAX_FILE_BYTES = 4096;
  private static final String ALGORITHM = "HmacSHA256";

  private final SecretKeySpec key;

  private JwtSecret(Bytes secret) {
    this.key = new SecretKeySpec(secret.toByteArray(), ALGORITHM);
  }

  /**
   * Returns the secret with these bytes.
   *
   * @throws IllegalArgumentException unless there are 32 of them
   */
  public static JwtSecret of(Bytes secret) {
    if (secret.length() != LENGTH) {
      throw new IllegalArgumentException(
          "a JWT secret must have " + LENGTH + " bytes, not " + secret.length());
    }
    return new JwtSecret(secret);
  }

  /**
   * Reads a file with 64 hexadecimal digits, which may start with {@code 0x}. Only its owner and
   * its group may read it; this removes the permissions of other users.
   *
   * @throws EngineException if the file is unreadable, has other content, or stays open to others
   */
  public static JwtSecret read(Path file) {
    String text = TextFiles.read(file, "JWT secret", MAX_FILE_BYTES).strip();
    if (!text.matches("(0[xX])?[0-9a-fA-F]{64}")) {
      throw new EngineException(
          ("the JWT secret %s must contain 64 hexadecimal digits and nothing else; use the same"
                  + " file as the execution client, or create one with 'openssl rand -hex 32'")
              .formatted(file));
    }
    try {
      SecretFiles.requirePrivateToGroup(file);
    } catch (IOException e) {
      throw new EngineException("cannot use the JWT secret " + file + ": " + e.getMessage(), e);
    }
    return of(Bytes.ofHex(text));
  }

  /** Returns a token that was issued at this Unix time. */
  String token(long seconds) {
    String content =
        encode(ascii("{\"alg\":\"HS256\",\"typ\":\"JWT\"}"))
            + "."
            + encode(ascii("{\"iat\":" + seconds + "}"));
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(key);
      return content + "." + encode(mac.doFinal(ascii(content)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has " + ALGORITHM, e);
    }
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  private static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  /** Returns a description that omits the secret. */
  @Override
  public String toString() {
    return "JwtSecret";
  }
}
