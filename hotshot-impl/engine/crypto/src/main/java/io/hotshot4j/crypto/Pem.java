package io.hotshot4j.crypto;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/**
 * One PEM block (RFC 7468).
 *
 * @param label the words after BEGIN
 * @param content the bytes inside, owned by whoever parsed or built it
 */
record Pem(String label, byte[] content) {
  static final String PLAIN = "PRIVATE KEY";
  static final String ENCRYPTED = "ENCRYPTED PRIVATE KEY";
  static final String SEC1 = "EC PRIVATE KEY";

  private static final String BEGIN = "-----BEGIN ";
  private static final String END = "-----END ";
  private static final String DASHES = "-----";
  private static final String EXPECTED =
      "; expected a PEM file with '" + PLAIN + "' or '" + ENCRYPTED + "' (PKCS#8)";

  byte[] encoded() {
    Base64.Encoder base64 = Base64.getMimeEncoder(64, new byte[] {'\n'});
    String text =
        BEGIN
            + label
            + DASHES
            + "\n"
            + base64.encodeToString(content)
            + "\n"
            + END
            + label
            + DASHES
            + "\n";
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  /** Parses the first PEM block of a file. Its label must be {@code PLAIN} or {@code ENCRYPTED}. */
  static Pem parse(byte[] file) throws Pkcs8Exception {
    return parse(text(file), PLAIN, ENCRYPTED);
  }

  /**
   * Like {@link #parse(byte[])} for these labels. Skips the EC PARAMETERS block that OpenSSL may
   * write first.
   */
  static Pem parse(String text, String... labels) throws Pkcs8Exception {
    int begin = text.indexOf(BEGIN);
    if (text.startsWith(BEGIN + "EC PARAMETERS", begin)) {
      begin = Math.max(begin, text.indexOf(BEGIN, begin + 1));
    }
    int labelEnd = begin < 0 ? -1 : text.indexOf(DASHES, begin + BEGIN.length());
    if (labelEnd < 0) {
      throw new Pkcs8Exception("it contains no PEM block" + EXPECTED);
    }
    String label = text.substring(begin + BEGIN.length(), labelEnd);
    if (!List.of(labels).contains(label)) {
      String hint = label.equals(SEC1) ? ". An embedder reads it with Secp256k1Key.read" : "";
      throw new Pkcs8Exception("it contains '" + printable(label) + "'" + EXPECTED + hint);
    }
    int bodyStart = labelEnd + DASHES.length();
    int end = text.indexOf(END + label + DASHES, bodyStart);
    if (end < 0) {
      throw new Pkcs8Exception(
          "it is truncated: the line '" + END + label + DASHES + "' is missing" + EXPECTED);
    }
    return new Pem(label, decode(text.substring(bodyStart, end)));
  }

  /** Returns the text of a file without its byte order mark. */
  static String text(byte[] file) {
    return new String(file, charset(file)).replaceFirst("^\u00ef\u00bb\u00bf", "");
  }

  /**
   * Returns UTF-16 if the file starts with its byte order mark, as when saved on Windows, and
   * otherwise Latin-1, since a PEM block is ASCII.
   */
  private static Charset charset(byte[] file) {
    boolean wide =
        file.length >= 2
            && (file[0] == (byte) 0xff && file[1] == (byte) 0xfe
                || file[0] == (byte) 0xfe && file[1] == (byte) 0xff);
    return wide ? StandardCharsets.UTF_16 : StandardCharsets.ISO_8859_1;
  }

  private static byte[] decode(String base64) throws Pkcs8Exception {
    try {
      return Base64.getDecoder().decode(base64.replaceAll("\\s", ""));
    } catch (IllegalArgumentException e) {
      throw new Pkcs8Exception("the text between BEGIN and END is not Base64" + EXPECTED, e);
    }
  }

  private static String printable(String label) {
    String clean = label.replaceAll("[^ -~]", "?");
    return clean.length() <= 40 ? clean : clean.substring(0, 40) + "...";
  }
}
