package io.hotshot4j.examples.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.testkit.ApplicationTck;
import io.hotshot4j.testkit.CommitteeTck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class RegistryTest {
  private static final KeyPair ADMINISTRATOR = Ed25519.insecureKeyPair(100);

  @Test
  void membersJoinAndLeave() throws InterruptedException {
    List<String> printed = new ArrayList<>();
    ChangingMembers.run(printed::add);
    assertEquals(
        List.of(
            "epoch 2 (5 members, stake 5, protocol version 4)",
            "epoch 3 (4 members, stake 4, protocol version 4)"),
        printed);
  }

  @Test
  void onlyTheAdministratorsOrdersForThisNetworkCount() {
    PublicKey key = ADMINISTRATOR.publicKey();
    Genesis genesis = Genesis.of(Committee.ofEqualStake(List.of(key)));
    Order order = Order.join(0, key, 2);
    Function<Transaction, Optional<Order>> read =
        each -> Order.verified(each, key, genesis.domain(), Ed25519.verifier());
    assertEquals(
        Optional.of(order), read.apply(order.signedBy(Ed25519.signer(ADMINISTRATOR), genesis)));
    assertEquals(
        Optional.empty(),
        read.apply(order.signedBy(Ed25519.signer(Ed25519.insecureKeyPair(1)), genesis)));
    assertEquals(
        Optional.empty(),
        read.apply(order.signedBy(Ed25519.signer(ADMINISTRATOR), genesis.withChainId(1))));
  }

  @Nested
  class ApplicationRules extends ApplicationTck {
    @Override
    protected Application application() {
      return new Registry(ADMINISTRATOR.publicKey());
    }
  }

  @Nested
  class CommitteeRule extends CommitteeTck {
    @Override
    protected Application application() {
      return new Registry(ADMINISTRATOR.publicKey());
    }

    @Override
    protected List<Transaction> change(int number, Genesis genesis) {
      Order order = Order.join(number, Ed25519.insecureKeyPair(number).publicKey(), 1);
      return List.of(order.signedBy(Ed25519.signer(ADMINISTRATOR), genesis));
    }
  }
}
