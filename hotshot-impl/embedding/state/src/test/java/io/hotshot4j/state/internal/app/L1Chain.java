package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.state.internal.wire.L1EntryCodec;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import java.util.List;
import java.util.stream.IntStream;

/** A network with the second rules, whose members a test drives, and an inbox. */
final class L1Chain {
  static final Genesis GENESIS = new GenesisRulesAndMachineVersion(2, 1).applyTo(Driver.GENESIS);
  static final Bytes SENDER = Bytes.wrap(new byte[20]);

  final Genesis genesis;
  final SimulatedL1Inbox inbox;

  L1Chain(Genesis genesis) {
    this.genesis = genesis;
    this.inbox =
        new SimulatedL1Inbox(genesis, IntStream.range(0, 4).mapToObj(Driver::signer).toList());
  }

  Driver follower(int member) {
    Driver node = validator(member);
    node.application.l1().follow(inbox);
    return node;
  }

  Driver validator(int member) {
    return new Driver(member, new TestBackend(), genesis);
  }

  void send(String... scripts) {
    for (String script : scripts) {
      inbox.send(index -> new L1Message(index, SENDER, 7, 0, Bytes.ofUtf8(script)));
    }
  }

  /** Returns the entry that an honest leader would add to a node's state. */
  L1Entry entry(Driver node) {
    return inbox.entry(node.application.l1().position(), genesis.committee()).orElseThrow();
  }

  static long delivered(Driver node) {
    return node.application.decided().read(StateView::l1Position).map(L1Position::next).orElse(0L);
  }

  static boolean hasEntry(DecidedBlock block) {
    List<Transaction> all = block.transactions();
    return L1EntryCodec.requests(all).size() < all.size();
  }
}
