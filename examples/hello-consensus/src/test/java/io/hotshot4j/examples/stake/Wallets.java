package io.hotshot4j.examples.stake;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtimesim.kit.FakeSigner;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.FakeCrypto;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The owners of the old chain's coins, with simulated signatures because those are fast. */
final class Wallets {
  static final int OLD_BLOCKS = 50;
  private static final FakeCrypto CRYPTO = new FakeCrypto();
  static final List<PublicKey> KEYS =
      IntStream.range(100, 116).mapToObj(i -> CRYPTO.createKey(i, Dice.of(i))).toList();

  private Wallets() {}

  static Signer signer(int wallet) {
    return new FakeSigner(CRYPTO, KEYS.get(wallet));
  }

  /** Returns a verifier that knows the wallets as well as the members. */
  static Verifier verifier(Verifier members) {
    return new Verifier() {
      @Override
      public boolean verify(PublicKey key, Statement statement, Signature signature) {
        return (CRYPTO.isValidKey(key) ? CRYPTO : members).verify(key, statement, signature);
      }

      @Override
      public boolean isValidKey(PublicKey key) {
        return CRYPTO.isValidKey(key) || members.isValidKey(key);
      }
    };
  }

  /** The wallets take turns to pay one coin to the next. */
  static Transaction payment(int number, String memo) {
    int from = number % KEYS.size();
    PublicKey to = KEYS.get((from + 1) % KEYS.size());
    return new Order(KEYS.get(from), to, number / KEYS.size(), 1, Bytes.ofUtf8(memo))
        .signedBy(signer(from), 0);
  }

  static Transaction deposit(int wallet, long nonce) {
    PublicKey key = KEYS.get(wallet);
    return new Order(key, key, nonce, 1, Bytes.EMPTY).signedBy(signer(wallet), 0);
  }

  /** Returns the state after the last old block. */
  static Ledger funded() {
    Ledger ledger = new Ledger();
    KEYS.forEach(key -> ledger.add(key, OLD_BLOCKS, 0, 0));
    ledger.number = OLD_BLOCKS;
    return ledger;
  }

  /** Returns a database in memory that holds the last old block. */
  static Database database() {
    try {
      Database database = Database.open(":memory:");
      database.write(new Ledger(), funded());
      return database;
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  static ProofOfStake application(Verifier members, Consumer<String> output, Database database) {
    try {
      return new ProofOfStake(verifier(members), output, database);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
