package io.hotshot4j.crypto;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class Secp256k1FormatsTest {
  private static final String SECRET = "00" + "ab".repeat(31);
  private static final Secp256k1Key KEY = Secp256k1Key.of(Bytes.ofHex(SECRET).toByteArray());
  private static final String CURVE = "06052b8104000a";
  private static final String SEC1 = pem(Pem.SEC1, "302e0201010420" + SECRET + "a007" + CURVE);

  /** The generator of the curve, from SEC 2. */
  private static final String X =
      "79be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798";

  private static final String Y =
      "483ada7726a3c4655da4fbfc0e1108a8fd17b448a68554199c47d08ffb10d4b8";

  @TempDir Path directory;

  private static String pem(String label, String hex) {
    return new String(new Pem(label, Bytes.ofHex(hex).toByteArray()).encoded(), US_ASCII);
  }

  private PublicKey read(byte[] content) throws IOException {
    Path file = Files.write(directory.resolve("key"), content);
    return Secp256k1Key.read(file, Optional.empty()).publicKey();
  }

  @Test
  void readsTheFilesOfOtherToolsHoweverTheyWereSaved() throws IOException {
    String parameters = pem("EC PARAMETERS", CURVE);
    String pkcs8 = pem(Pem.PLAIN, Bytes.wrap(KEY.encode()).toHex());
    String upper = ("0x" + SECRET).toUpperCase(Locale.ROOT);
    for (String text :
        List.of(SECRET, "0x" + SECRET, upper, SEC1, parameters + SEC1, parameters + pkcs8)) {
      String windows = "\ufeff" + (text + "\n\n").replace("\n", "\r\n");
      assertEquals(KEY.publicKey(), read(text.getBytes(UTF_8)));
      assertEquals(KEY.publicKey(), read(windows.getBytes(UTF_8)));
      assertEquals(KEY.publicKey(), read(windows.getBytes(UTF_16LE)));
    }
  }

  @Test
  void namesTheProblemWithoutQuotingTheKey() {
    Map.of(
            SECRET.substring(1),
            "63 hex digits",
            "\n",
            "it is empty",
            X + Y,
            "may be a public key",
            SECRET + "\n" + SECRET,
            "one line",
            "ff".repeat(32),
            "below the order",
            "{\"crypto\": \"" + SECRET + "\"}",
            "keystore",
            SEC1.replaceFirst("\n", "\nDEK-Info: AES-256-CBC,00\n"),
            "openssl pkcs8",
            pem(Pem.SEC1, "30310201010420" + SECRET + "a00a06082a8648ce3d030107"),
            "another scheme",
            pem(Pem.SEC1, "3000"),
            "damaged")
        .forEach((text, problem) -> {
          String message =
              assertThrows(KeyFileException.class, () -> read(text.getBytes(UTF_8))).toString();
          assertTrue(message.contains(problem), message);
          assertFalse(message.contains("abababab"), message);
        });
  }

  @Test
  void convertsPublicKeysThatAreOnTheCurve() {
    for (String hex : List.of("02" + X, X + Y, "04" + X + Y)) {
      assertEquals(PublicKey.parse("02" + X), Secp256k1.publicKey(Bytes.ofHex(hex)));
    }
    for (String hex : List.of("", "00", X, X + X, "04" + Y + X, "05" + X + Y, "04" + X)) {
      assertThrows(IllegalArgumentException.class, () -> Secp256k1.publicKey(Bytes.ofHex(hex)));
    }
  }
}
