package io.hotshot4j.transport.netty.internal.tls;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.HexFormat;

/** Makes the smallest X.509 certificate that carries a key. The JDK has no API for that. */
final class SelfSignedCertificate {
  private static final int INTEGER = 0x02;
  private static final int BIT_STRING = 0x03;
  private static final int OBJECT_IDENTIFIER = 0x06;
  private static final int UTF8_STRING = 0x0c;
  private static final int UTC_TIME = 0x17;
  private static final int GENERALIZED_TIME = 0x18;
  private static final int SEQUENCE = 0x30;
  private static final int SET = 0x31;
  private static final int VERSION = 0xa0;

  private static final String COMMON_NAME = "550403";
  private static final String ECDSA_WITH_SHA256 = "2a8648ce3d040302";

  private SelfSignedCertificate() {}

  /** Returns a certificate for an EC key. Its dates mean "no expiry", and peers ignore them. */
  static X509Certificate of(KeyPair key) throws GeneralSecurityException {
    byte[] algorithm = der(SEQUENCE, identifier(ECDSA_WITH_SHA256));
    byte[] name =
        der(SEQUENCE, der(SET, der(SEQUENCE, identifier(COMMON_NAME), text(UTF8_STRING, "node"))));
    byte[] content =
        der(
            SEQUENCE,
            der(VERSION, der(INTEGER, new byte[] {2})),
            der(INTEGER, new byte[] {1}),
            algorithm,
            name,
            der(
                SEQUENCE,
                text(UTC_TIME, "700101000000Z"),
                text(GENERALIZED_TIME, "99991231235959Z")),
            name,
            key.getPublic().getEncoded());
    Signature signer = Signature.getInstance("SHA256withECDSA");
    signer.initSign(key.getPrivate());
    signer.update(content);
    byte[] whole = der(SEQUENCE, content, algorithm, der(BIT_STRING, new byte[1], signer.sign()));
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(whole));
  }

  private static byte[] identifier(String hex) {
    return der(OBJECT_IDENTIFIER, HexFormat.of().parseHex(hex));
  }

  private static byte[] text(int tag, String text) {
    return der(tag, text.getBytes(StandardCharsets.US_ASCII));
  }

  /**
   * Returns the DER encoding of the concatenated parts under this tag. Their total length must be
   * less than 64 KiB.
   */
  private static byte[] der(int tag, byte[]... parts) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      content.writeBytes(part);
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    if (content.size() > 0xff) {
      out.write(0x82);
      out.write(content.size() >> 8);
    } else if (content.size() > 0x7f) {
      out.write(0x81);
    }
    out.write(content.size());
    out.writeBytes(content.toByteArray());
    return out.toByteArray();
  }
}
