package io.hotshot4j.bench.bank;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.state.request.Request;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** The accounts of a bank. Only some have a wallet, and send. */
public final class Accounts {
  private final List<Signer> wallets;
  private final byte[] keys;

  /** Derives the wallets' keys, which takes seconds. */
  public Accounts(int count, int senders) {
    wallets =
        IntStream.range(0, Math.min(count, senders))
            .parallel()
            .mapToObj(i -> Ed25519.signer(Ed25519.insecureKeyPair(i)))
            .toList();
    byte[][] all = new byte[count][Bank.ACCOUNT_BYTES];
    Arrays.stream(all).forEach(new SplittableRandom(0)::nextBytes);
    for (int i = 0; i < wallets.size(); i++) {
      all[i] = wallets.get(i).publicKey().encoded().toByteArray();
    }
    // An initial state is stored fastest in key order.
    Arrays.sort(all, Arrays::compareUnsigned);
    keys = new byte[count * Bank.ACCOUNT_BYTES];
    Arrays.stream(all).forEach(ByteBuffer.wrap(keys)::put);
  }

  void write(Path file) throws IOException {
    Files.write(file, keys);
  }

  /** Signs a transfer between random accounts. All have the same length. */
  byte[] transfer(Genesis network, Instant expiry) {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    Signer sender = wallets.get(random.nextInt(wallets.size()));
    int at = random.nextInt(keys.length / Bank.ACCOUNT_BYTES) * Bank.ACCOUNT_BYTES;
    Transaction call = Transaction.of(Bytes.wrap(keys).slice(at, Bank.ACCOUNT_BYTES));
    return Request.sign(network, sender, random.nextLong(), expiry, call).encoded().toByteArray();
  }
}
