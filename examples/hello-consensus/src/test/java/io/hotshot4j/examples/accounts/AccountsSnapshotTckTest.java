package io.hotshot4j.examples.accounts;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.testkit.SnapshotApplicationTck;
import java.util.Map;

// snippet:kit
class AccountsSnapshotTckTest extends SnapshotApplicationTck {
  private static final Map<String, Long> BALANCES = Map.of("alice", 100L, "bob", 0L);

  @Override
  protected SnapshotApplication application() {
    return new Accounts(BALANCES);
  }

  @Override
  protected Hash initialState() {
    return Accounts.initialState(BALANCES);
  }

  @Override
  protected Transaction transaction(int number) {
    return Transaction.ofUtf8("alice " + (number + 1) + " bob 1");
  }

  @Override
  protected Object state(Application application) {
    return application.toString(); // lists each account's balance and transfer count
  }
}
// end:kit
