package io.hotshot4j.examples.contracts;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.contracts.TwinChains.Target;
import io.hotshot4j.harness.BridgeState;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Random calls of what a bridge's first version lacks: deposits with ids, and the exit. */
final class ExitCalls {
  static final String TABLE = "cash/";

  private static final List<String> ODD_BALANCES =
      List.of(
          "\"0\"",
          "\"007\"",
          "\"9223372036854775807\"",
          "\"9223372036854775808\"",
          "\"00000000000000000001\"",
          "\"-1\"",
          "\"1:\"",
          "\"\"",
          "\"12",
          "123");

  private final RandomCalls any;
  private final TwinChains chains;
  private final Target bridge;
  private final List<Hash> ids;

  /** The users, a contract that refuses ether, and some others. */
  private final List<EthereumAddress> owners;

  ExitCalls(RandomCalls any, Target bridge) {
    this.any = any;
    this.bridge = bridge;
    chains = any.chains;
    ids = List.of(any.hash(), any.hash(), Hash.ZERO);
    owners = new ArrayList<>(any.users);
    owners.add(bridge.address());
    while (owners.size() < 8) {
      owners.add(new EthereumAddress(any.bytes(20)));
    }
  }

  /** Returns the entries of a table of balances, some of which are malformed. */
  Map<Bytes, Bytes> balances() {
    Map<Bytes, Bytes> entries = new HashMap<>();
    for (EthereumAddress owner : owners) {
      String value = any.oneIn(3) ? any.oneOf(ODD_BALANCES) : "\"" + any.below(12) + "\"";
      if (!any.oneIn(8)) {
        entries.put(key(owner), Bytes.ofUtf8(value));
      }
    }
    return entries;
  }

  private static Bytes key(EthereumAddress owner) {
    return Bytes.ofUtf8(TABLE + "0x" + owner.bytes().toHex());
  }

  void depositOnce(Bytes data, BigInteger wei) throws IOException, InterruptedException {
    AbiWriter call = new AbiWriter().bytes(data).word(any.oneOf(ids));
    any.send(any.oneOf(any.users), bridge, call.call("depositOnce(bytes,bytes32)"), wei);
  }

  /** Returns an address to which a payee directs its ether. */
  EthereumAddress recipient() {
    return any.oneIn(5) ? EthereumAddress.ZERO : any.oneOf(owners);
  }

  /** Tries to freeze in the last second before that is possible, and then in the first. */
  void freeze(BigInteger wei) throws IOException, InterruptedException {
    long at = chains.model.latest().exit(bridge.address()).orElseThrow().freezableAt();
    for (int late = 0; late < 2 && at > 0; late++) {
      chains.mineAt(at + late);
      depositOnce(any.bytes(20), wei);
      any.send(any.users.getFirst(), bridge, AbiWriter.selector("freeze()"), BigInteger.ZERO);
    }
  }

  /** Asks for a refund or a balance, mostly with a proof in this state. */
  void step(BridgeState state) throws IOException, InterruptedException {
    long count = chains.peek(bridge, "count()", new AbiWriter(), 0);
    AbiWriter index = new AbiWriter().number(any.usually(count - any.below(6), -1));
    EthereumAddress owner = any.oneOf(owners);
    EthereumAddress user = any.oneOf(any.users);
    Bytes call =
        switch (any.below(7)) {
          case 0 -> index.call("refund(uint64)");
          case 1, 2 -> index.address(recipient()).call("refundTo(uint64,address)");
          case 3, 4, 5 -> escape("escape", owner, state, any.mostly(owner, user));
          default -> escape("escapeTo", recipient(), state, any.mostly(user, owner));
        };
    if (any.send(user, bridge, call, any.mostly(BigInteger.ZERO, RandomCalls.GWEI))) {
      chains.compareBalance(owner);
      chains.compareBalance(bridge.address());
    }
    view(count);
    any.view(bridge, "freeze()", new AbiWriter());
  }

  private Bytes escape(
      String function, EthereumAddress argument, BridgeState state, EthereumAddress proven) {
    Bytes proof = any.mostlyIntact(state.entryProof(key(proven)));
    return new AbiWriter().address(argument).bytes(proof).call(function + "(address,bytes)");
  }

  private void view(long count) throws IOException {
    AbiWriter owner = new AbiWriter().address(any.oneOf(any.oneIn(2) ? any.users : owners));
    any.viewOne(bridge, "escaped(address) depositOf(address,bytes32)", owner.word(any.oneOf(ids)));
    any.viewOne(
        bridge,
        "delay() balances() anchor() anchorHeight() anchorTime() held() freezableAt() isFrozen()"
            + " refunded(uint64)",
        new AbiWriter().number(count - any.below(6)));
  }
}
