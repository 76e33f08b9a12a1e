package io.hotshot4j.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.HexFormat;

/** A CDN server's key file, and its public key in hex. */
record ServerKey(Path file, String publicKey) {
  private static final int KEY_BYTES = 32;

  /** Generates a key in a new file of a directory. */
  static ServerKey generate(Path directory) {
    try {
      KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
      var ownerOnly =
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
      Path file =
          Files.createTempFile(Files.createDirectories(directory), "cdn-key", ".pem", ownerOnly);
      String encoded = Base64.getEncoder().encodeToString(pair.getPrivate().getEncoded());
      Files.writeString(
          file, "-----BEGIN PRIVATE KEY-----\n" + encoded + "\n-----END PRIVATE KEY-----\n");
      byte[] x509 = pair.getPublic().getEncoded();
      return new ServerKey(
          file, HexFormat.of().formatHex(x509, x509.length - KEY_BYTES, x509.length));
    } catch (IOException | GeneralSecurityException e) {
      throw new ScenarioException("cannot create the CDN server's key: " + e, e);
    }
  }
}
