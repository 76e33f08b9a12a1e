package io.hotshot4j.ethereum.internal.types;

import io.hotshot4j.api.types.Bytes;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import org.bouncycastle.crypto.digests.SHA512Digest;
import org.bouncycastle.crypto.generators.PKCS5S2ParametersGenerator;
import org.bouncycastle.crypto.macs.HMac;
import org.bouncycastle.crypto.params.KeyParameter;

/**
 * Derives Ethereum keys from a mnemonic as wallets do (BIP-39), for the accounts {@code
 * m/44'/60'/0'/0/0} and following (BIP-32, BIP-44).
 */
public final class Mnemonic {
  private static final int HARDENED = 1 << 31;
  private static final int[] ACCOUNTS = {44 | HARDENED, 60 | HARDENED, HARDENED, 0};
  private static final int ROUNDS = 2048;

  private Mnemonic() {}

  /**
   * Derives the private key of an account from a BIP-39 mnemonic. Pass a user's text through {@link
   * MnemonicWords} first.
   *
   * @param number the account's index, from 0
   * @throws IllegalArgumentException unless there are 12, 15, 18, 21 or 24 words
   */
  public static EthereumKey account(String words, int number) {
    return EthereumKey.of(secret(words, number));
  }

  /** Returns the 32 bytes of the {@link #account}'s key. */
  public static Bytes secret(String words, int number) {
    String[] each = Normalizer.normalize(words, Normalizer.Form.NFKD).strip().split("\\s+");
    requireLength(each.length);
    byte[] node =
        hmac("Bitcoin seed".getBytes(StandardCharsets.UTF_8), seed(String.join(" ", each)));
    for (int index : ACCOUNTS) {
      node = child(node, index);
    }
    return Bytes.wrap(child(node, number), 0, 32);
  }

  static void requireLength(int words) {
    if (words < 12 || words > 24 || words % 3 != 0) {
      throw new IllegalArgumentException(
          "a mnemonic must have 12, 15, 18, 21 or 24 words, not " + words);
    }
  }

  private static byte[] seed(String words) {
    PKCS5S2ParametersGenerator generator = new PKCS5S2ParametersGenerator(new SHA512Digest());
    generator.init(
        words.getBytes(StandardCharsets.UTF_8),
        "mnemonic".getBytes(StandardCharsets.UTF_8),
        ROUNDS);
    return ((KeyParameter) generator.generateDerivedParameters(512)).getKey();
  }

  /** Derives a BIP-32 child node. A node is a 32-byte key followed by a 32-byte chain code. */
  private static byte[] child(byte[] node, int index) {
    BigInteger key = Words.number(Bytes.wrap(node, 0, 32));
    byte[] data = new byte[37];
    if (index < 0) {
      System.arraycopy(node, 0, data, 1, 32);
    } else {
      System.arraycopy(EthereumKey.multiply(key).getEncoded(true), 0, data, 0, 33);
    }
    for (int i = 0; i < 4; i++) {
      data[33 + i] = (byte) (index >>> 24 - 8 * i);
    }
    byte[] chainCode = new byte[32];
    System.arraycopy(node, 32, chainCode, 0, 32);
    byte[] below = hmac(chainCode, data);
    BigInteger sum = Words.number(Bytes.wrap(below, 0, 32)).add(key).mod(Secp256k1.ORDER);
    Words.word(sum).write(below, 0);
    return below;
  }

  private static byte[] hmac(byte[] key, byte[] data) {
    HMac mac = new HMac(new SHA512Digest());
    mac.init(new KeyParameter(key));
    mac.update(data, 0, data.length);
    byte[] result = new byte[mac.getMacSize()];
    mac.doFinal(result, 0);
    return result;
  }
}
