package io.hotshot4j.ethereum.internal.types;

import io.hotshot4j.support.internal.text.TextFileDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.util.BigIntegers;

/** Reads a mnemonic as people save it, and checks it against BIP-39. Messages quote no word. */
public final class MnemonicWords {
  private static final int BITS_PER_WORD = 11;
  private static final Pattern WORD =
      Pattern.compile("(?:(\\d{1,2})[^\\p{L}\\d]*)?([\\p{L}\\p{M}]+)");
  private static final List<String> ENGLISH = english();

  private MnemonicWords() {}

  /**
   * Returns the words in lower case, separated by spaces. Punctuation is ignored. If all words are
   * numbered they are sorted by number, because wallets show them in columns.
   *
   * @throws IllegalArgumentException if the number of words, a word or the checksum is wrong
   */
  public static String parse(String text) {
    String plain = Normalizer.normalize(text, Normalizer.Form.NFKD).toLowerCase(Locale.ROOT);
    List<MatchResult> found = new ArrayList<>(WORD.matcher(plain).results().toList());
    Mnemonic.requireLength(found.size());
    if (found.stream().map(it -> it.group(1)).filter(Objects::nonNull).distinct().count()
        == found.size()) {
      found.sort(Comparator.comparingInt(it -> Integer.parseInt(it.group(1))));
    }
    List<String> words = found.stream().map(it -> it.group(2)).toList();
    BigInteger bits = BigInteger.ZERO;
    for (int i = 0; i < words.size(); i++) {
      int index = Collections.binarySearch(ENGLISH, words.get(i));
      if (index < 0) {
        throw new IllegalArgumentException(
            "word " + (i + 1) + " of the mnemonic is not in the English word list of BIP-39");
      }
      bits = bits.shiftLeft(BITS_PER_WORD).add(BigInteger.valueOf(index));
    }
    // Three words hold 4 bytes of entropy and 1 bit of its hash.
    int checkBits = words.size() / 3;
    byte[] entropy = BigIntegers.asUnsignedByteArray(4 * checkBits, bits.shiftRight(checkBits));
    SHA256Digest digest = new SHA256Digest();
    digest.update(entropy, 0, entropy.length);
    byte[] hash = new byte[digest.getDigestSize()];
    digest.doFinal(hash, 0);
    int expected = (hash[0] & 0xff) >> (8 - checkBits);
    if (expected != (bits.intValue() & ((1 << checkBits) - 1))) {
      throw new IllegalArgumentException(
          "the mnemonic's checksum is wrong: a word is mistyped, missing or out of order");
    }
    return String.join(" ", words);
  }

  /** Loads the English word list of BIP-39, which the build takes from web3j. */
  private static List<String> english() {
    try (InputStream in = MnemonicWords.class.getResourceAsStream("en-mnemonic-word-list.txt")) {
      return TextFileDecoder.decode(in.readAllBytes()).lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
