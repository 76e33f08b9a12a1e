package io.hotshot4j.testkit;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The base class of the application kits, with the settings that they share. */
public abstract class ApplicationFixture {
  private @Nullable KitChain known;

  /** For the kits of this package. */
  ApplicationFixture() {}

  /**
   * Returns the commitment to the state before the first block, which your networks pass to {@code
   * Genesis.withInitialState}. The default is {@link Hash#ZERO}.
   */
  protected Hash initialState() {
    return Hash.ZERO;
  }

  /**
   * Returns the key and signature scheme of a member, given its index from 0 to 3. Override it if
   * your application decodes the members' keys or verifies their certificates itself. By default
   * the keys are 32 bytes of no scheme.
   */
  protected CryptoSuite memberCrypto(int member) {
    return KitChain.placeholder(member);
  }

  /** Returns the committee of the kit's genesis, for an initial state that depends on it. */
  protected Committee memberCommittee() {
    return known().genesis().committee();
  }

  /** Like {@link #memberCommittee}, but only for a kit that keeps the default keys. */
  protected static Committee genesisCommittee() {
    return KitChain.committee(KitChain::placeholder);
  }

  /** Returns the test's chain. It is created late, because it calls methods of the subclass. */
  final synchronized KitChain known() {
    if (known == null) {
      known = new KitChain(this::memberCrypto, new Waiting(patience()));
    }
    return known;
  }

  /**
   * Adds transactions to the application's own pool and returns true, if it has one. By default
   * they are passed to {@code build} as pending.
   */
  protected boolean submitToOwnPool(Application application, List<Transaction> transactions) {
    return false;
  }

  /** Returns the time limit for one call. */
  protected Duration patience() {
    return Duration.ofSeconds(20);
  }

  /** Starts an application at the genesis, with a driver that submits to its pool. */
  ApplicationDriver drive(Application application) {
    var driver =
        new ApplicationDriver(known(), application, initialState(), new Waiting(patience()));
    driver.offerTo(
        transactions -> submitToOwnPool(application, transactions) ? List.of() : transactions);
    return driver;
  }
}
