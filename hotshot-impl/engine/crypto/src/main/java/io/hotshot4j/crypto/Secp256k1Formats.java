package io.hotshot4j.crypto;

import java.io.IOException;
import java.math.BigInteger;
import java.util.Arrays;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;

/** Converts the secp256k1 key files of other tools to PKCS#8. Messages never quote the key. */
final class Secp256k1Formats {
  private Secp256k1Formats() {}

  /** Returns the key in a file as a plain or an encrypted PKCS#8 block. */
  static Pem toPkcs8(byte[] file) throws Pkcs8Exception {
    String text = Pem.text(file).strip();
    if (!text.contains("-----BEGIN")) {
      return new Pem(Pem.PLAIN, ofHex(text));
    }
    if (text.contains("DEK-Info:")) {
      throw new Pkcs8Exception(
          "it has OpenSSL's legacy encryption; convert it with 'openssl pkcs8 -topk8'");
    }
    Pem pem = Pem.parse(text, Pem.PLAIN, Pem.ENCRYPTED, Pem.SEC1);
    return pem.label().equals(Pem.SEC1) ? new Pem(Pem.PLAIN, ofSec1(pem.content())) : pem;
  }

  private static byte[] ofHex(String text) throws Pkcs8Exception {
    if (text.isEmpty()) {
      throw new Pkcs8Exception("it is empty");
    }
    if (text.startsWith("{")) {
      throw new Pkcs8Exception(
          "it is JSON, such as an account's keystore; use the node key, which is Besu's file 'key'"
              + " or geth's 'nodekey'");
    }
    String digits = text.replaceFirst("^0[xX]", "");
    if (!digits.matches("\\p{XDigit}+")) {
      throw new Pkcs8Exception(
          "it contains neither a PEM block nor one line of 64 hex digits; if it is DER, convert it"
              + " with 'openssl pkey -inform DER'");
    }
    if (digits.length() != 2 * Secp256k1Key.BYTES) {
      throw new Pkcs8Exception(
          "it has %s hex digits, but a private key has 64; it may be a public key or truncated"
              .formatted(digits.length()));
    }
    try {
      return new Secp256k1Key(new BigInteger(digits, 16)).encode();
    } catch (IllegalArgumentException e) {
      throw new Pkcs8Exception(String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Converts a SEC1 key to PKCS#8, keeping the curve that it names for the PKCS#8 decoder to check.
   * Wipes the input.
   */
  private static byte[] ofSec1(byte[] der) throws Pkcs8Exception {
    try {
      ECPrivateKey key = ECPrivateKey.getInstance(ASN1Primitive.fromByteArray(der));
      var curve =
          new AlgorithmIdentifier(Pkcs8.SECP256K1.getAlgorithm(), key.getParametersObject());
      return new PrivateKeyInfo(curve, key).getEncoded(ASN1Encoding.DER);
    } catch (IOException | RuntimeException e) {
      // Failure policy: the parser reports malformed input by several unchecked exceptions.
      throw new Pkcs8Exception("the private key in it is damaged", e);
    } finally {
      Arrays.fill(der, (byte) 0);
    }
  }
}
