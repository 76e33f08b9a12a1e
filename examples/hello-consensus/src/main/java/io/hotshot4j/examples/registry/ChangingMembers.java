package io.hotshot4j.examples.registry;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.Role;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.runtime.HotShot;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Starts a network of four, lets a fifth node join, and then retires a founder. */
public final class ChangingMembers {
  private ChangingMembers() {}

  /** Prints each new epoch. */
  public static void main(String[] arguments) throws InterruptedException {
    run(System.out::println);
  }

  static void run(Consumer<String> print) throws InterruptedException {
    List<KeyPair> keys = IntStream.range(0, 5).mapToObj(Ed25519::insecureKeyPair).toList();
    KeyPair administrator = Ed25519.insecureKeyPair(100);
    Genesis genesis = Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(keys.subList(0, 4))));
    MemoryNetwork network = MemoryNetwork.create();
    List<HotShotNode> nodes = new ArrayList<>();
    try {
      for (KeyPair key : keys) { // The fifth is an observer until its epoch begins.
        nodes.add(
            HotShot.node(genesis)
                .crypto(Ed25519.suite(key))
                .transport(network.endpoint(key.publicKey().toPeerId()))
                .storage(MemoryStorage.create())
                .application(new Registry(administrator.publicKey()))
                .start());
      }
      HotShotNode founder = nodes.get(0);
      HotShotNode newcomer = nodes.get(4);
      Signer signer = Ed25519.signer(administrator);

      // snippet:change
      founder.submit(Order.join(0, keys.get(4).publicKey(), 1).signedBy(signer, genesis));
      await(() -> newcomer.status().role() == Role.MEMBER);
      print.accept(newcomer.epochStatus().membership().toString());

      newcomer.submit(Order.leave(1, keys.get(0).publicKey()).signedBy(signer, genesis));
      await(() -> founder.epochStatus().mayLeave());
      print.accept(founder.epochStatus().membership().toString());
      founder.close();
      // end:change
    } finally {
      nodes.forEach(HotShotNode::close);
    }
  }

  private static void await(BooleanSupplier condition) throws InterruptedException {
    for (int tries = 0; !condition.getAsBoolean(); tries++) {
      if (tries == 3_000) {
        throw new IllegalStateException("the members did not change within 30 s");
      }
      Thread.sleep(10);
    }
  }
}
