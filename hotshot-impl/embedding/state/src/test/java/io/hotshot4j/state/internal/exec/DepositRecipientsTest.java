package io.hotshot4j.state.internal.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.typed.Account;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Pins whom a deposit credits under each version of the state rules, which replay depends on. */
class DepositRecipientsTest {
  private static final Bytes SENDER = Bytes.ofHex("11".repeat(20));
  private static final String ZEROS = "00".repeat(12);
  private static final Bytes KEY = Driver.signer(Chain.WALLET).publicKey().encoded();

  /** Each of these is a valid key by chance, so the earlier rules credit it. */
  private static final Bytes PADDED = validKey(i -> Bytes.ofHex(ZEROS + address(i)));

  private static final List<Bytes> NO_KEYS =
      List.of(
          validKey(i -> Bytes.ofHex(address(i) + ZEROS)),
          validKey(i -> Bytes.ofHex("%064x".formatted(1_000_000 + i))),
          validKey(i -> Bytes.ofUtf8("0x" + address(i).substring(10))));

  private static final List<Bytes> UNSPENDABLE_ADDRESSES =
      List.of(
          Bytes.ofHex("%040x".formatted(1)),
          Bytes.ofHex("%040x".formatted(65_535)),
          Bytes.ofUtf8("0x70997970C51812dc3A"));

  private static final List<Bytes> MALFORMED =
      List.of(
          Bytes.wrap(new byte[20]),
          Bytes.wrap(new byte[32]),
          Bytes.ofHex("ff".repeat(32)),
          Bytes.ofHex("ab".repeat(21)),
          Bytes.ofUtf8("0x" + address(0)),
          Bytes.ofHex(ZEROS + address(0) + ZEROS + address(0)));

  private static final class Machine implements StateMachine<Object> {
    @Override
    public void onL1Message(Store state, L1Message deposit, BlockInfo block) {
      long before = state.workUsed();
      Account recipient = Account.recipientOf(state, deposit);
      state.putLong("work", state.workUsed() - before);
      state.emit("credited", recipient.bytes());
    }

    @Override
    public Outcome<Object> execute(Store state, Transaction call, BlockInfo block) {
      return Outcome.done(true);
    }
  }

  private static String address(int number) {
    return "ab".repeat(18) + "%04x".formatted(number + 1);
  }

  private static Bytes validKey(IntFunction<Bytes> candidates) {
    return IntStream.range(0, 1000)
        .mapToObj(candidates)
        .filter(it -> Ed25519.verifier().isValidKey(new PublicKey(it)))
        .findFirst()
        .orElseThrow();
  }

  /** Returns the account that a deposit credits, or empty if its sender gets a refund. */
  private static Optional<Bytes> credited(Chain chain, Bytes data) {
    long refunds = chain.read(state -> state.withdrawals(SENDER, 0).count());
    chain.inbox.send(index -> new L1Message(index, SENDER, 0, 5, data));
    Bytes event =
        chain.block().delivery().orElseThrow().results().getFirst().events().getFirst().data();
    return Optional.of(event)
        .filter(_ -> refunds == chain.read(state -> state.withdrawals(SENDER, 0).count()));
  }

  @Test
  void rules4CreditAPaddedAddressAndRefundWhatNobodyControls() {
    Chain chain = new Chain(Chain.FOURTH, new Machine());
    for (Bytes plain : List.of(KEY, SENDER, Bytes.ofHex("%040x".formatted(65_536)))) {
      assertEquals(Optional.of(plain), credited(chain, plain));
    }
    for (int i = 0; i < 32; i++) {
      assertEquals(
          Optional.of(Bytes.ofHex(address(i))), credited(chain, Bytes.ofHex(ZEROS + address(i))));
    }

    List<Bytes> addresses = new ArrayList<>(UNSPENDABLE_ADDRESSES);
    addresses.add(Chain.BRIDGE);
    List<Bytes> padded = addresses.stream().map(it -> Bytes.ofHex(ZEROS + it.toHex())).toList();
    for (List<Bytes> lost : List.of(addresses, padded, NO_KEYS, MALFORMED)) {
      lost.forEach(data -> assertEquals(Optional.empty(), credited(chain, data), data::toHex));
    }
  }

  @Test
  void earlierRulesStayAsTheyWereUntilTheSwitch() {
    Chain chain = new Chain(Chain.THIRD, new Machine());
    MALFORMED.forEach(data -> assertEquals(Optional.empty(), credited(chain, data), data::toHex));
    for (List<Bytes> taken :
        List.of(List.of(KEY, PADDED, Chain.BRIDGE), UNSPENDABLE_ADDRESSES, NO_KEYS)) {
      taken.forEach(data -> assertEquals(Optional.of(data), credited(chain, data), data::toHex));
    }
    assertEquals(0, chain.get("work"));

    chain.switchRules(4);
    assertEquals(Optional.of(PADDED.slice(12, 20)), credited(chain, PADDED));
    assertTrue(credited(chain, Chain.BRIDGE).isEmpty());
    assertEquals(10, chain.get("work"));
  }
}
