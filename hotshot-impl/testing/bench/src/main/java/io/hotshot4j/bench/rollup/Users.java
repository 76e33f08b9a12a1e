package io.hotshot4j.bench.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.bench.bank.Wallets;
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
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * The accounts of a {@link Token}, and the wallets that sign for them with EIP-712. Thread-safe.
 */
final class Users {
  private static final int MAX_WALLETS = 100_000;
  private static final int RETURNING_WALLETS = 1_000;

  private final Map<Integer, EthereumKey> keys = new ConcurrentHashMap<>();
  private final Bytes addresses;
  private final int accounts;
  private final int returningPercent;
  private final Hash genesis;

  Users(Path file, Hash genesis, RollupSettings settings) throws IOException {
    this.addresses = Bytes.wrap(Files.readAllBytes(file));
    this.accounts = addresses.length() / Token.ADDRESS_BYTES;
    this.returningPercent = settings.returning;
    this.genesis = genesis;
    if (accounts != settings.accounts) {
      throw new IOException(
          "the homes have " + accounts + " accounts; change --accounts or --homes");
    }
  }

  /** Writes the addresses in key order, in which an initial state is stored fastest. */
  static void create(Path file, int accounts) throws IOException {
    ByteBuffer all = ByteBuffer.allocate(accounts * Token.ADDRESS_BYTES);
    IntStream.range(0, accounts)
        .parallel()
        .mapToObj(i ->
            i < MAX_WALLETS ? key(i).address().bytes() : secret(i).slice(0, Token.ADDRESS_BYTES))
        .map(Bytes::toByteArray)
        .sorted(Arrays::compareUnsigned)
        .forEachOrdered(all::put);
    Files.write(file, all.array());
  }

  private static Bytes secret(int wallet) {
    return Bytes.wrap(Sha256.hash(Bytes.ofLong(wallet)).toByteArray());
  }

  private static EthereumKey key(int wallet) {
    return EthereumKey.of(secret(wallet));
  }

  Account anyAccount() {
    int at = ThreadLocalRandom.current().nextInt(accounts) * Token.ADDRESS_BYTES;
    return new Account(addresses.slice(at, Token.ADDRESS_BYTES));
  }

  /** Signs a transfer to a random account. */
  byte[] transfer() {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    int among = random.nextInt(100) < returningPercent ? RETURNING_WALLETS : MAX_WALLETS;
    EthereumKey sender =
        keys.computeIfAbsent(random.nextInt(Math.min(among, accounts)), Users::key);
    String call = Codec.of(Token.Transfer.class).encode(new Token.Transfer(anyAccount(), 1)).utf8();
    long expiry = Instant.now().plusSeconds(Wallets.LIFETIME_SECONDS).toEpochMilli();
    return Eip712RequestCodec.sign(genesis, sender, random.nextLong(Long.MAX_VALUE), expiry, call)
        .encoded()
        .bytes()
        .toByteArray();
  }
}
