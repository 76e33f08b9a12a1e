package io.hotshot4j.ethereum.internal.l1;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.Mnemonic;
import io.hotshot4j.ethereum.internal.types.MnemonicWords;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.net.URI;
import java.util.Arrays;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.web3j.crypto.MnemonicUtils;

/** Either the right account pays, or one that an earlier release has used, or none. */
class PayerTest {
  private static final String WORDS = "test ".repeat(11) + "junk";
  private static final String HEX =
      "ac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80";
  private static final EthereumAddress RIGHT = EthereumKey.of(Bytes.ofHex(HEX)).address();
  private static final Rpc UNUSED = new Accounts("", EthereumAddress.ZERO);

  /** Answers 1 to one method for one account, and otherwise 0. */
  private record Accounts(String method, EthereumAddress used) implements Rpc {
    @Override
    public Json call(String name, @Nullable Object... parameters) throws RpcException {
      boolean isUsed = name.equals(method) && used.toString().equals(parameters[0]);
      try {
        return Json.parse(
            "the answer",
            method.equals("down") ? new byte[] {'?'} : Json.write(isUsed ? "0x1" : "0x0"));
      } catch (IOException _) {
        throw new RpcException("no answer");
      }
    }

    @Override
    public URI server() {
      return URI.create("http://127.0.0.1");
    }
  }

  static Stream<String> spellings() {
    return Stream.of(
        WORDS.toUpperCase(Locale.ROOT),
        "\u201cT" + WORDS.substring(1) + ".\u201d",
        "\ufeff" + WORDS.replace(" ", "\r\n"),
        WORDS.replace(" ", ","),
        WORDS.replace(" ", "\u00a0"),
        "[\"" + WORDS.replace(" ", "\", \"") + "\"]",
        "# the payer\n\nSeed phrase: " + WORDS + " # keep it safe",
        "export L1_PAYER='" + WORDS + "'",
        "1: test 12: junk\n2. test 3) test #4 test 5test 6 test 7 test 8 test 9 test 10 test 11 test",
        "\"0X" + HEX.toUpperCase(Locale.ROOT) + "\"",
        "PRIVATE_KEY=0x" + HEX,
        HEX + "\nfor staking");
  }

  @ParameterizedTest
  @MethodSource("spellings")
  void aSavedSecretGivesTheAccountOfWallets(String text) throws Exception {
    assertEquals(HEX, Payer.ofFile(text).secret(UNUSED).toHex());
    assertEquals(RIGHT, Payer.of(text).requireKey().address());
  }

  @Test
  void checksumsAreThoseOfWeb3j() {
    for (int seed = 0; seed < 100; seed++) {
      byte[] entropy = new byte[16 + 4 * (seed % 5)];
      new Random(seed).nextBytes(entropy);
      String words = MnemonicUtils.generateMnemonic(entropy);
      assertEquals(words, MnemonicWords.parse(words), "seed " + seed);
      String changed = words.replaceFirst("\\w+", "zoo");
      if (!MnemonicUtils.validateMnemonic(changed)) {
        assertThrows(
            IllegalArgumentException.class, () -> MnemonicWords.parse(changed), "seed " + seed);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"junc,word 12", "test,checksum"})
  void aTypoNamesNoAccountAndNoWord(String last, String expected) {
    Payer payer = Payer.of(WORDS.replace("junk", last));
    String message = FailureText.text(assertThrows(L1Fault.class, () -> payer.key(UNUSED)));
    assertTrue(message.contains(expected), message);
    assertFalse(message.contains("0x") || message.contains(last), message);
    assertThrows(IllegalArgumentException.class, payer::requireKey);
  }

  @ParameterizedTest
  @CsvSource({"junc,eth_getBalance", "Junk,eth_getTransactionCount"})
  void anAccountInUseIsKeptAndAFailedProviderDecidesNothing(String last, String method)
      throws Exception {
    String text = WORDS.replace("junk", last);
    EthereumAddress earlier = Mnemonic.account(text, 0).address();
    Payer payer = Payer.of(text);
    assertThrows(RpcException.class, () -> payer.key(new Accounts("down", earlier)));

    assertEquals(earlier, payer.key(new Accounts(method, earlier)).address());
    assertEquals(earlier, EthereumKey.of(payer.secret(UNUSED)).address());
  }

  @Test
  void onlyAFileWasCutAfterItsFirstLine() throws Exception {
    String first = "abandon ".repeat(12);
    String text = first + "\n" + "abandon ".repeat(11) + "art";
    EthereumAddress half = Mnemonic.account(first, 0).address();
    assertEquals(half, Payer.ofFile(text).key(new Accounts("eth_getBalance", half)).address());
    assertEquals(Payer.of(text).requireKey().address(), Payer.ofFile(text).key(UNUSED).address());
  }

  @Test
  void aPlainSecretNeedsNoProviderAndNonsenseIsRefusedAtOnce() {
    assertEquals(RIGHT, Payer.of(WORDS).requireKey().address());
    for (String bad :
        Arrays.asList(null, "", "a-password", HEX.substring(1), "00".repeat(32), WORDS + " test")) {
      assertThrows(IllegalArgumentException.class, () -> Payer.of(bad));
    }
  }
}
