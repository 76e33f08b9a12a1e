package io.hotshot4j.bench.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.bench.bank.Wallets;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.state.internal.wire.Eip712RequestCodec;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Codec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * The accounts of a {@link Token}, and the wallets that sign for them with EIP-712. Thread-safe.
 */
final class Users {
  private static final int MAX_WALLETS = 100_000;
  private static final int RETURNING_WALLETS = 1_000;
  private static final int NONCES = 256;

  /** The format of a request that is signed with EIP-712. */
  private static final int FORMAT = 4;

  private final PreparedSigner signer = new PreparedSigner(NONCES);
  private final Codec<Token.Transfer> calls = Codec.of(Token.Transfer.class);
  private final Bytes wallets;
  private final Bytes addresses;
  private final int accounts;
  private final int returningPercent;
  private final Hash genesis;

  Users(Path directory, Hash genesis, RollupSettings settings) throws IOException {
    this.addresses = Bytes.wrap(Files.readAllBytes(addresses(directory)));
    this.wallets = Bytes.wrap(Files.readAllBytes(directory.resolve("wallets")));
    this.accounts = addresses.length() / Token.ADDRESS_BYTES;
    this.returningPercent = settings.returning;
    this.genesis = genesis;
    if (accounts != settings.accounts) {
      throw new IOException(
          "the homes have " + accounts + " accounts; change --accounts or --homes");
    }
  }

  /** Returns the file with all addresses in key order, in which a state is stored fastest. */
  static Path addresses(Path directory) {
    return directory.resolve("addresses");
  }

  /** Writes the addresses in key order, and again in the order of their wallets' numbers. */
  static void create(Path directory, int accounts) throws IOException {
    List<byte[]> all =
        IntStream.range(0, accounts)
            .parallel()
            .mapToObj(i -> i < MAX_WALLETS ? key(i).address().bytes() : keylessAddress(i))
            .map(Bytes::toByteArray)
            .toList();
    write(addresses(directory), all.stream().sorted(Arrays::compareUnsigned).toList());
    write(directory.resolve("wallets"), all.subList(0, Math.min(accounts, MAX_WALLETS)));
  }

  private static void write(Path file, List<byte[]> addresses) throws IOException {
    ByteBuffer all = ByteBuffer.allocate(addresses.size() * Token.ADDRESS_BYTES);
    addresses.forEach(all::put);
    Files.write(file, all.array());
  }

  private static Hash secret(int wallet) {
    return Sha256.hash(Bytes.ofLong(wallet));
  }

  static EthereumKey key(int wallet) {
    return EthereumKey.of(Bytes.wrap(secret(wallet).toByteArray()));
  }

  /** Returns an address that only receives, and is quick to compute. */
  static Bytes keylessAddress(int number) {
    return Bytes.wrap(secret(number).toByteArray()).slice(0, Token.ADDRESS_BYTES);
  }

  Account anyAccount() {
    int at = ThreadLocalRandom.current().nextInt(accounts) * Token.ADDRESS_BYTES;
    return new Account(addresses.slice(at, Token.ADDRESS_BYTES));
  }

  /** Signs a transfer to a random account. */
  byte[] transfer() {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    int among = random.nextInt(100) < returningPercent ? RETURNING_WALLETS : MAX_WALLETS;
    int wallet = random.nextInt(Math.min(among, accounts));
    var sender =
        new EthereumAddress(wallets.slice(wallet * Token.ADDRESS_BYTES, Token.ADDRESS_BYTES));
    Transaction call = Transaction.ofUtf8(calls.encode(new Token.Transfer(anyAccount(), 1)).utf8());
    long sequence = random.nextLong(Long.MAX_VALUE);
    long expiry = Instant.now().plusSeconds(Wallets.LIFETIME_SECONDS).toEpochMilli();
    Hash hash = Eip712RequestCodec.signingHash(genesis, sender, sequence, expiry, call);
    return new CanonicalWriter(256)
        .u8(FORMAT)
        .bytes(sender.bytes())
        .i64(sequence)
        .i64(expiry)
        .i32(1)
        .bytes(call.bytes())
        .bytes(signer.sign(secret(wallet), hash).encoded())
        .toBytes()
        .toByteArray();
  }
}
