package io.hotshot4j.ethereum.internal.types;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction.Type;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.RawTransaction;
import org.web3j.crypto.SignedRawTransaction;
import org.web3j.crypto.TransactionEncoder;
import org.web3j.utils.Numeric;

/** Transactions mean the same here as to wallets. */
class TransactionProperties {
  private static final EthereumKey KEY = EthereumKey.of(Bytes.ofHex("46".repeat(32)));

  /** The example of EIP-155. */
  @Example
  void knownTransactionIsRead() throws DecodeException {
    Bytes encoded =
        Bytes.ofHex(
            "f86c098504a817c800825208943535353535353535353535353535353535353535880de0b6b3a7640000"
                + "8025a028ef61340bd939bc2195fe537567866003e1a15d3c71ff63e1590620aa636276a067cbe9d8"
                + "997f761aecb703304b3800ccf555c9f3dc64214b297fb1966a3b6d83");
    SignedTransaction read = SignedTransaction.decode(encoded);
    assertEquals("0x9d8A62f656a8d1615C1294fd71e9CFb3E4855A4F", read.sender().toString());
    assertEquals(1, read.transaction().chainId());
    assertEquals(9, read.transaction().nonce());
    assertEquals(21_000, read.transaction().intrinsicGas());
    assertEquals(encoded, read.transaction().sign(KEY).encoded());
  }

  @Property(tries = 100, edgeCases = EdgeCasesMode.NONE)
  void web3jReadsWhatIsWritten(@ForAll("transactions") EthereumTransaction transaction)
      throws Exception {
    SignedTransaction signed = transaction.sign(KEY);
    SignedRawTransaction theirs =
        (SignedRawTransaction)
            org.web3j.crypto.TransactionDecoder.decode("0x" + signed.encoded().toHex());
    assertEquals(KEY.address().toString().toLowerCase(Locale.ROOT), theirs.getFrom());
    assertEquals(BigInteger.valueOf(transaction.nonce()), theirs.getNonce());
    assertEquals(transaction.value(), theirs.getValue());
    assertEquals(signed, SignedTransaction.decode(signed.encoded()));
  }

  @Property(tries = 100, edgeCases = EdgeCasesMode.NONE)
  void whatWeb3jWritesIsRead(@ForAll("transactions") EthereumTransaction transaction)
      throws DecodeException {
    String to = transaction.to().map(EthereumAddress::toString).orElse("");
    BigInteger nonce = BigInteger.valueOf(transaction.nonce());
    BigInteger gas = BigInteger.valueOf(transaction.gasLimit());
    String data = "0x" + transaction.data().toHex();
    RawTransaction theirs =
        transaction.type() == Type.DYNAMIC_FEE
            ? RawTransaction.createTransaction(
                transaction.chainId(),
                nonce,
                gas,
                to,
                transaction.value(),
                data,
                transaction.maxPriorityFee(),
                transaction.maxFee())
            : RawTransaction.createTransaction(
                nonce, transaction.maxFee(), gas, to, transaction.value(), data);
    byte[] encoded =
        TransactionEncoder.signMessage(
            theirs, transaction.chainId(), Credentials.create("46".repeat(32)));
    SignedTransaction read = SignedTransaction.decode(Bytes.wrap(encoded));
    assertEquals(KEY.address(), read.sender());
    assertEquals(transaction.nonce(), read.transaction().nonce());
    assertEquals(transaction.data(), read.transaction().data());
    assertEquals(transaction.chainId(), read.transaction().chainId());
    assertEquals(Numeric.toHexString(org.web3j.crypto.Hash.sha3(encoded)), read.hash().toString());
  }

  /** Another byte is another transaction, another sender or none; never the same one again. */
  @Property(tries = 300, edgeCases = EdgeCasesMode.NONE)
  @Tag("slow")
  void nobodyChangesAByte(
      @ForAll("transactions") EthereumTransaction transaction,
      @ForAll int place,
      @ForAll byte change) {
    SignedTransaction signed = transaction.sign(KEY);
    byte[] bytes = signed.encoded().toByteArray();
    int at = Math.floorMod(place, bytes.length);
    bytes[at] ^= change == 0 ? 1 : change;
    try {
      SignedTransaction other = SignedTransaction.decode(Bytes.wrap(bytes));
      assertEquals(Bytes.wrap(bytes), other.encoded());
      assertEquals(false, other.sender().equals(KEY.address()));
    } catch (DecodeException e) {
      assertEquals(false, String.valueOf(e.getMessage()).isEmpty());
    }
  }

  @Example
  void othersAreRefusedByName() {
    refused("blob", "03c0");
    refused("set-code", "04c0");
    refused("type 9", "09c0");
    refused("empty", "");
    refused("cut short", "f86c09");
    refused("left over", "02c000");
    refused("the nonce is missing", "02c101");
    refused("no chain id", unprotected());
  }

  /** What wallets signed before EIP-155. */
  private static String unprotected() {
    byte[] encoded =
        TransactionEncoder.signMessage(
            RawTransaction.createTransaction(
                BigInteger.ONE, BigInteger.ONE, BigInteger.TEN, "", BigInteger.ONE, ""),
            Credentials.create("46".repeat(32)));
    return Bytes.wrap(encoded).toHex();
  }

  private static void refused(String why, String hex) {
    DecodeException refusal =
        assertThrows(DecodeException.class, () -> SignedTransaction.decode(Bytes.ofHex(hex)), why);
    assertEquals(true, String.valueOf(refusal.getMessage()).contains(why), refusal::getMessage);
  }

  @Provide
  Arbitrary<EthereumTransaction> transactions() {
    Arbitrary<BigInteger> amounts =
        Arbitraries.bigIntegers().between(BigInteger.ZERO, BigInteger.ONE.shiftLeft(90));
    Arbitrary<Bytes> data =
        Arbitraries.bytes().array(byte[].class).ofMaxSize(300).map(Bytes::copyOf);
    Arbitrary<Optional<EthereumAddress>> receivers =
        Arbitraries.bytes()
            .array(byte[].class)
            .ofSize(20)
            .map(bytes -> new EthereumAddress(Bytes.copyOf(bytes)))
            .optional();
    Arbitrary<List<AccessEntry>> lists =
        Arbitraries.integers()
            .between(0, 3)
            .map(keys -> List.of(new AccessEntry(KEY.address(), keys(keys))));
    return Combinators.combine(
            Arbitraries.of(Type.values()),
            Arbitraries.longs().between(1, 1L << 40),
            Arbitraries.longs().between(0, 1L << 50),
            amounts,
            Arbitraries.longs().between(0, 30_000_000),
            receivers,
            data,
            lists)
        .as((type, chain, nonce, amount, gas, to, bytes, list) ->
            new EthereumTransaction(
                type,
                chain,
                nonce,
                amount,
                amount,
                gas,
                to,
                amount,
                bytes,
                type == Type.LEGACY ? List.of() : list));
  }

  private static List<Hash> keys(int count) {
    return Collections.nCopies(count, Keccak.hash(Bytes.EMPTY));
  }
}
