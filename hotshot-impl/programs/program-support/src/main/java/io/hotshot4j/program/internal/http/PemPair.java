package io.hotshot4j.program.internal.http;

import io.hotshot4j.support.internal.text.FailureText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;

/**
 * A chain of certificates and the private key of its first one, as certbot and openssl write them:
 * in PEM, the key as PKCS#8 or in the older forms of RSA and EC.
 *
 * @param chain the server's own certificate first
 * @param key the private key of that certificate
 */
public record PemPair(List<X509Certificate> chain, PrivateKey key) {
  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);

  private static final Map<String, String> SIGNATURES =
      Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA");

  private static final byte[] ANYTHING =
      "does the key belong to it?".getBytes(StandardCharsets.UTF_8);

  /** One block of a PEM file, between its BEGIN and END lines. */
  private record Block(String label, String content) {
    boolean isEncrypted() {
      return label.startsWith("ENCRYPTED") || content.contains("ENCRYPTED");
    }
  }

  /**
   * Parses the contents of the certificate file and the key file.
   *
   * @param files their names, for messages
   * @throws IllegalArgumentException that says what is wrong with which file
   */
  public static PemPair read(Access.Tls files, String certificates, String keys) {
    List<X509Certificate> chain = new ArrayList<>();
    for (Block block : blocks(certificates)) {
      if (block.label().endsWith("CERTIFICATE")) {
        chain.add(certificate(files, block));
      }
    }
    if (chain.isEmpty()) {
      throw new IllegalArgumentException(
          "--tls-certificate "
              + files.certificate()
              + " contains no certificate; expected a PEM file such as certbot's fullchain.pem");
    }
    Block key =
        blocks(keys).stream()
            .filter(block -> block.label().endsWith("PRIVATE KEY"))
            .findFirst()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "--tls-key "
                        + files.key()
                        + " contains no private key; expected a PEM file such as certbot's"
                        + " privkey.pem"));
    if (key.isEncrypted()) {
      throw new IllegalArgumentException(
          "the key in --tls-key "
              + files.key()
              + " is encrypted; use a key without a password, in a file that only the node's"
              + " user can read");
    }
    return new PemPair(inOrder(chain), key(files, chain.getFirst(), key));
  }

  /** Returns the first certificate, followed by its chain of issuers. Clients need no others. */
  private static List<X509Certificate> inOrder(List<X509Certificate> all) {
    List<X509Certificate> chain = new ArrayList<>();
    Optional<X509Certificate> next = Optional.of(all.getFirst());
    while (next.isPresent()) {
      X509Certificate last = next.get();
      chain.add(last);
      next =
          all.stream()
              .filter(other -> !chain.contains(other))
              .filter(
                  other -> other.getSubjectX500Principal().equals(last.getIssuerX500Principal()))
              .findFirst();
    }
    return List.copyOf(chain);
  }

  private static List<Block> blocks(String text) {
    List<Block> blocks = new ArrayList<>();
    Matcher found = BLOCK.matcher(text);
    while (found.find()) {
      blocks.add(new Block(found.group(1), found.group(2)));
    }
    return blocks;
  }

  private static X509Certificate certificate(Access.Tls files, Block block) {
    try {
      return (X509Certificate)
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(decode(block)));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "a certificate in --tls-certificate "
              + files.certificate()
              + " is damaged: "
              + FailureText.describe(e),
          e);
    }
  }

  private static byte[] decode(Block block) {
    return Base64.getDecoder().decode(block.content().replaceAll("\\s", ""));
  }

  private static PrivateKey key(Access.Tls files, X509Certificate owner, Block block) {
    try {
      byte[] encoded = decode(block);
      if (!block.label().equals("PRIVATE KEY")) {
        encoded = toPkcs8(owner.getPublicKey().getEncoded(), encoded);
      }
      String algorithm = owner.getPublicKey().getAlgorithm();
      PrivateKey key =
          KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded));
      Signature signature = Signature.getInstance(SIGNATURES.getOrDefault(algorithm, algorithm));
      signature.initSign(key);
      signature.update(ANYTHING);
      byte[] signed = signature.sign();
      signature.initVerify(owner.getPublicKey());
      signature.update(ANYTHING);
      if (signature.verify(signed)) {
        return key;
      }
    } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
      throw new IllegalArgumentException(
          foreign(files, owner) + " (" + FailureText.message(e) + ")", e);
    }
    throw new IllegalArgumentException(foreign(files, owner));
  }

  private static String foreign(Access.Tls files, X509Certificate owner) {
    return "the key in --tls-key "
        + files.key()
        + " does not match the first certificate in --tls-certificate "
        + files.certificate()
        + ", whose subject is "
        + owner.getSubjectX500Principal();
  }

  /**
   * Converts an RSA (PKCS#1) or EC (SEC 1) private key to PKCS#8. That format also names the
   * algorithm, which is taken from the public key.
   */
  private static byte[] toPkcs8(byte[] publicKey, byte[] key) throws IOException {
    AlgorithmIdentifier algorithm = SubjectPublicKeyInfo.getInstance(publicKey).getAlgorithm();
    return new PrivateKeyInfo(algorithm, key).getEncoded();
  }

  /** Returns the chain and the key as an in-memory key store. */
  KeyStore toKeyStore(String password) {
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      store.setKeyEntry("api", key, password.toCharArray(), chain.toArray(new X509Certificate[0]));
      return store;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalArgumentException(
          "cannot use the certificate: " + FailureText.describe(e), e);
    }
  }
}
