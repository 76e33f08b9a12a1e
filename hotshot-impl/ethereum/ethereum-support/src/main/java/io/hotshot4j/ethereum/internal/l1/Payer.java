package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.Mnemonic;
import io.hotshot4j.ethereum.internal.types.MnemonicWords;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The paying account, derived from a user's private key or mnemonic.
 *
 * <p>Earlier releases derived a key from the words as they were written, with any typo, capital or
 * quote, and from only the first line of a file. Such an account may own a stake or a role, so it
 * remains the payer if it is in use on L1. Thread-safe.
 */
public final class Payer {
  private static final Logger LOG = LoggerFactory.getLogger(Payer.class);
  private static final Pattern HEX_KEY = Pattern.compile("\\W*(?:0[xX])?([0-9a-fA-F]{64})\\W*");

  private static final String IF_FUNDED =
      ". If an earlier release gave its account a role, it is accepted once that has ether";

  /**
   * Matches the text to ignore around a secret: comments, and a label such as {@code Seed phrase:}
   * or {@code export PAYER=}.
   */
  private static final Pattern NOTES =
      Pattern.compile("(?m)#(?!\\d).*$|^[^\\w\\n]*\\p{Alpha}[\\w \"-]*(?<![\\d ]) *[:=]");

  private final Optional<Bytes> unchecked;
  private final Optional<Bytes> checked;
  private final String problem;
  private volatile Optional<EthereumKey> chosen;

  private Payer(Optional<Bytes> unchecked, Optional<Bytes> checked, String problem) {
    this.unchecked = unchecked;
    this.checked = checked;
    this.problem = problem;
    chosen = checked.filter(secret -> secret.equals(unchecked.orElse(secret))).map(EthereumKey::of);
  }

  /** Returns the payer with this key. */
  public static Payer of(EthereumKey key) {
    Payer payer = new Payer(Optional.empty(), Optional.empty(), "");
    payer.chosen = Optional.of(key);
    return payer;
  }

  /**
   * Parses a private key in hex, or a mnemonic, whose first account is used.
   *
   * @throws IllegalArgumentException if it is invalid, and no earlier release accepted it
   */
  public static Payer of(@Nullable String secret) {
    String text = Objects.requireNonNullElse(secret, "");
    return parse(text, text);
  }

  /** Parses a private key or mnemonic from the content of a file, like {@link #of(String)}. */
  public static Payer ofFile(String text) {
    return parse(text, text.lines().findFirst().orElse(""));
  }

  private static Payer parse(String text, String readEarlier) {
    String secret = NOTES.matcher(text).replaceAll("").strip();
    Matcher hex = HEX_KEY.matcher(secret.lines().findFirst().orElse(""));
    Optional<Bytes> unchecked = unchecked(readEarlier);
    if (hex.matches()) {
      return new Payer(unchecked, Optional.of(Bytes.ofHex(hex.group(1))), "");
    }
    try {
      if (secret.matches("\\W*\\w*\\W*")) {
        throw new IllegalArgumentException(
            "the payer must be a private key of 64 hex digits, or a mnemonic of 12 to 24 words");
      }
      String words = MnemonicWords.parse(secret);
      // Reuse the key if the words are the same, because deriving one is slow.
      boolean isSame = words.equals(readEarlier.strip());
      return new Payer(unchecked, isSame ? unchecked : Optional.of(Mnemonic.secret(words, 0)), "");
    } catch (IllegalArgumentException e) {
      if (unchecked.isEmpty()) {
        throw e;
      }
      return new Payer(unchecked, Optional.empty(), FailureText.text(e));
    }
  }

  private static Optional<Bytes> unchecked(String words) {
    try {
      return Optional.of(Mnemonic.secret(words, 0));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /**
   * Returns the private key without asking L1: the one that {@link #key} has already settled on, or
   * else the one that standard wallets derive.
   *
   * @throws IllegalArgumentException if the mnemonic is invalid
   */
  public EthereumKey requireKey() {
    if (chosen.isPresent()) {
      return chosen.get();
    }
    Bytes secret = requireSecret();
    LOG.warn(
        "earlier releases derived {} from this spelling of the mnemonic, and that account"
            + " pays instead if it is in use; see doc/rollups/paying.md#the-payer",
        EthereumKey.of(unchecked.orElseThrow()).address());
    return EthereumKey.of(secret);
  }

  /** Returns the 32-byte key that standard wallets derive, or throws if the mnemonic is invalid. */
  public Bytes requireSecret() {
    return checked.orElseThrow(() -> new IllegalArgumentException(problem));
  }

  /**
   * Returns the paying account's private key. If earlier releases derived a different account from
   * the same text, asks L1 once whether that account is in use, and if so returns its key.
   */
  public EthereumKey key(Rpc l1) throws IOException {
    if (chosen.isEmpty()) {
      String earlier = EthereumKey.of(unchecked.orElseThrow()).address().toString();
      boolean isInUse =
          l1.call("eth_getTransactionCount", earlier, "latest").counter() > 0
              || l1.balance(earlier).signum() > 0;
      choose(isInUse, earlier);
    }
    return chosen.orElseThrow(() -> new L1Fault(L1Fault.Kind.INVALID_PAYER, problem + IF_FUNDED));
  }

  /** Returns the 32 bytes of the {@link #key}, for a payer that was parsed from text. */
  public Bytes secret(Rpc l1) throws IOException {
    EthereumAddress address = key(l1).address();
    return checked
        .filter(secret -> EthereumKey.of(secret).address().equals(address))
        .or(() -> unchecked)
        .orElseThrow();
  }

  private synchronized void choose(boolean isInUse, String earlier) {
    if (chosen.isPresent()) {
      return;
    }
    chosen = (isInUse ? unchecked : checked).map(EthereumKey::of);
    if (isInUse) {
      LOG.warn(
          "paying from {}, which earlier releases derived from this mnemonic and which is in use, although {}. Keep the text exactly as it is while you need that account",
          earlier,
          checked.map(key -> "wallets derive " + EthereumKey.of(key).address()).orElse(problem));
    }
  }
}
