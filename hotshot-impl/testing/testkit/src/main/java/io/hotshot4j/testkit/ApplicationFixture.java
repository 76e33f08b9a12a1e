package io.hotshot4j.testkit;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import java.time.Duration;
import java.util.List;

/** The base class of the application kits, with the settings that they share. */
public abstract class ApplicationFixture {
  final KitChain known = new KitChain();

  /** For the kits of this package. */
  ApplicationFixture() {}

  /**
   * Returns the commitment to the state before the first block, which your networks pass to {@code
   * Genesis.withInitialState}. The default is {@link Hash#ZERO}.
   */
  protected Hash initialState() {
    return Hash.ZERO;
  }

  /** Returns the committee of the kit's genesis, for an initial state that depends on it. */
  protected static Committee genesisCommittee() {
    return ApplicationDriver.GENESIS.committee();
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
    var driver = new ApplicationDriver(known, application, initialState(), new Waiting(patience()));
    driver.offerTo(
        transactions -> submitToOwnPool(application, transactions) ? List.of() : transactions);
    return driver;
  }
}
