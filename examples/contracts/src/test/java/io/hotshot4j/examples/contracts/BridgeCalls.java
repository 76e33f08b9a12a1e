package io.hotshot4j.examples.contracts;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.MerkleTree;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.examples.contracts.TwinChains.Target;
import io.hotshot4j.harness.BridgeState;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.light.MerklePath;
import io.hotshot4j.runtimesim.internal.l1.ModelL1;
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import io.hotshot4j.settlement.internal.l1.CommitteeSearch;
import io.hotshot4j.settlement.internal.l1.InboxContract;
import io.hotshot4j.settlement.internal.l1.LightClientContract;
import io.hotshot4j.settlement.internal.l1.StateBridgeContract;
import io.hotshot4j.settlement.types.FinalizedState;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Random calls of a new light client and bridge, by members who sign anything. */
final class BridgeCalls {
  static final String V1 = "StateBridgeV1";

  private static final long WINDOW = 40;
  private static final long DAY = 86_400;

  private record Settled(FinalizedState state, BridgeState content, List<Withdrawal> withdrawals) {}

  final Target lightClient;
  Bytes committee;

  private final RandomCalls any;
  private final TwinChains chains;
  private final Hash genesis;
  private final Target bridge;
  private final Optional<ExitCalls> exit;
  private final long deployedIn;
  private final List<Settled> settled = new ArrayList<>();
  private final List<Settled> confirmed = new ArrayList<>();
  private final List<Withdrawal> withdrawals = new ArrayList<>();
  private long epoch;
  private long height;

  /** Creates a bridge of the named version, whose exit has a delay of so many days. */
  BridgeCalls(RandomCalls any, String contract, long days)
      throws IOException, InterruptedException {
    this.any = any;
    chains = any.chains;
    genesis = any.hash();
    committee = newCommittee();
    epoch = any.oneOf(List.of(1L, Long.MAX_VALUE, -3L));
    height = any.oneOf(List.of(0L, Long.MAX_VALUE - 5));
    lightClient =
        any.deploy(
            "LightClient",
            new AbiWriter().word(genesis).number(epoch).word(Keccak.hash(committee)));
    deployedIn = chains.model.head() + 1;
    AbiWriter arguments =
        new AbiWriter()
            .word(genesis)
            .address(lightClient.address())
            .number(4)
            .number(WINDOW)
            .number(ModelL1.CHAIN_ID);
    if (!contract.equals(V1)) {
      arguments.number(days * DAY).bytes(Bytes.ofUtf8(days == 0 ? "" : ExitCalls.TABLE));
    }
    bridge = any.deploy(contract, arguments);
    exit = contract.equals(V1) ? Optional.empty() : Optional.of(new ExitCalls(any, bridge));
  }

  void step() throws IOException, InterruptedException {
    switch (any.below(16)) {
      case 0, 1, 2, 3 -> update(any.oneIn(4) ? newCommittee() : committee);
      case 4, 5, 6 -> confirm();
      case 7, 8, 9, 10 -> claim();
      case 11, 12 -> deposit();
      case 13 -> any.send(bridge, InboxContract.send(any.usually(7, 0, -1), data()));
      case 14 -> construct();
      default -> {
        chains.mineAt(chains.now() + WINDOW - chains.peek(bridge, "age()", new AbiWriter(), 0));
        any.view(bridge, "overdue()", new AbiWriter());
      }
    }
    view();
    if (any.oneIn(8)) {
      leave();
    }
  }

  /** Calls the exit, mostly with proofs in the highest confirmed state. */
  private void leave() throws IOException, InterruptedException {
    if (exit.isPresent() && !confirmed.isEmpty()) {
      Settled anchor = Collections.max(confirmed, Comparator.comparing(settled::indexOf));
      exit.get().step(any.mostly(anchor, any.oneOf(settled)).content());
    }
  }

  /** Leaves some deposits undelivered, freezes the bridge if it can, and goes on using it. */
  private void freeze(ExitCalls calls) throws IOException, InterruptedException {
    for (int i = 0; i < 4; i++) {
      update(committee);
    }
    for (int i = 0; i < 5; i++) {
      deposit();
    }
    calls.freeze(RandomCalls.GWEI);
    for (int i = 0; i < 80; i++) {
      leave();
      if (any.oneIn(4)) {
        step();
      }
    }
  }

  /** Reads a full page of messages, and hands over to a committee that may be malformed. */
  void finish() throws IOException, InterruptedException {
    while (messages() <= 16) {
      any.send(bridge, InboxContract.send(1, data()));
    }
    any.view(bridge, "read(uint64,uint64)", number(0).number(chains.model.head()));
    if (exit.isPresent()) {
      freeze(exit.get());
    }
    Bytes last =
        any.oneOf(
            List.of(
                Bytes.EMPTY,
                committee.slice(0, 27),
                Bytes.ofHex(committee.slice(0, 28).toHex() + committee.toHex())));
    for (int i = 0; i < 12; i++) {
      update(last);
    }
    chains.compareLogs(
        lightClient, "Finalized(uint64,bytes32,uint256)", deployedIn + any.below(16));
    chains.compareBalance(bridge.address());
  }

  /** Small stakes often sum to exactly two thirds, and large ones exceed 64 bits. */
  private Bytes newCommittee() {
    CanonicalWriter out = new CanonicalWriter(256);
    long unit = any.usually(1, Long.MAX_VALUE);
    if (any.oneIn(3)) {
      out.raw(EthereumAddress.ZERO.bytes()).i64(unit);
    }
    int first = any.below(3);
    any.members
        .subList(first, first + 3)
        .forEach(it -> out.raw(it.address().bytes()).i64(unit * any.usually(1, 2)));
    return out.toBytes();
  }

  private void update(Bytes next) throws IOException, InterruptedException {
    BridgeState content = nextContent();
    FinalizedState state =
        new FinalizedState(
            any.usually(epoch, epoch + 1, epoch - 1),
            any.usually(height + 1, height, 0),
            any.hash(),
            content.commitment(),
            any.usually(1000 * chains.now() + 999, 0, -1),
            any.usually(next.equals(committee) ? epoch : epoch + 1, epoch, epoch + 2),
            Keccak.hash(next));
    List<EthereumKey> signers = new ArrayList<>(any.members);
    signers.removeIf(it -> CommitteeSearch.contains(committee, it.address()) == any.oneIn(20));
    if (!signers.isEmpty() && any.oneIn(15)) {
      signers.add(any.oneOf(signers));
    }
    CanonicalWriter signatures = new CanonicalWriter(512);
    signers.forEach(it -> signatures.raw(any.sign(it, state.signingHash(genesis))));
    AbiWriter call =
        words(state)
            .bytes(any.oneIn(20) ? any.damaged(committee) : committee)
            .bytes(any.mostlyIntact(signatures.toBytes()));
    if (any.send(lightClient, call.call("update" + LightClientContract.ARGUMENTS))) {
      settled.add(new Settled(state, content, List.copyOf(withdrawals)));
      epoch = state.nextEpoch();
      height = state.height();
      committee = next;
      confirm();
    }
  }

  private BridgeState nextContent() {
    if (any.oneIn(3)) {
      // A second history, with other withdrawals at the same indexes.
      withdrawals.subList(Math.max(0, withdrawals.size() - 2), withdrawals.size()).clear();
    }
    for (int i = any.below(3); i > 0; i--) {
      Bytes precompile = Bytes.ofHex("%040x".formatted(1 + any.below(19)));
      Bytes to =
          any.oneIn(3)
              ? any.oneOf(
                  List.of(bridge.address().bytes(), BridgeCreation.PROXY.bytes(), precompile))
              : any.oneIn(2) ? any.bytes(20) : any.oneOf(any.users).bytes();
      withdrawals.add(
          new Withdrawal(
              withdrawals.size(),
              to,
              any.usually(1 + any.below(9), Long.MAX_VALUE),
              OptionalLong.empty()));
    }
    CanonicalWriter position =
        new CanonicalWriter(76)
            .raw(any.mostly(bridge, lightClient).address().bytes())
            .raw(any.bytes(48));
    position.i64(any.usually(Math.max(0, messages() - any.below(2)), messages() + 1, -1));
    return new BridgeState(
        any.oneIn(3)
            ? Bytes.EMPTY
            : value(new CanonicalWriter(10).u8(2).u8(any.mostly(0, 1)).i64(1).toBytes()),
        value(position.toBytes()),
        value(
            BridgeState.account(
                any.usually(any.below(60), 0, -1),
                withdrawals.size(),
                any.mostly(MerkleTree.root(leaves(withdrawals)), Hash.ZERO))),
        exit.map(ExitCalls::balances).orElse(Map.of()));
  }

  private Bytes value(Bytes usual) {
    return usual.slice(0, (int) any.usually(usual.length(), 0, usual.length() - 1));
  }

  private void confirm() throws IOException, InterruptedException {
    if (settled.isEmpty()) {
      return;
    }
    int slot = any.oneIn(3) ? any.below(settled.size()) : settled.size() - 1;
    Settled it = settled.get(slot);
    AbiWriter call = words(it.state()).number(any.usually(slot, slot + 1, slot + 8192));
    any.view(lightClient, "isFinalized(" + LightClientContract.STATE + ",uint256)", call);
    call.bytes(any.mostlyIntact(it.content().positionProof()));
    call.bytes(any.mostly(it.content().accountProof(), it.content().positionProof()));
    if (any.send(
        bridge, call.call("confirm(" + LightClientContract.STATE + ",uint256,bytes,bytes)"))) {
      confirmed.add(it);
    }
  }

  private void claim() throws IOException, InterruptedException {
    List<Withdrawal> all = confirmed.isEmpty() ? withdrawals : any.oneOf(confirmed).withdrawals();
    if (all.isEmpty()) {
      return;
    }
    Withdrawal it = any.oneOf(all);
    CanonicalWriter path = new CanonicalWriter(256);
    MerklePath.of(leaves(all), (int) it.index()).forEach(path::hash);
    AbiWriter call =
        new AbiWriter()
            .bytes(any.mostlyIntact(it.encoded()))
            .number(any.usually(all.size(), all.size() + 1, it.index()));
    call.bytes(any.mostlyIntact(path.toBytes()));
    Bytes data =
        exit.filter(_ -> any.oneIn(3))
            .map(calls ->
                call.address(calls.recipient()).call("claimTo(bytes,uint64,bytes,address)"))
            .orElseGet(() -> call.call("claim(bytes,uint64,bytes)"));
    EthereumAddress payee = new EthereumAddress(it.to());
    EthereumAddress from = any.users.contains(payee) ? payee : any.oneOf(any.users);
    if (any.send(from, bridge, data, any.mostly(BigInteger.ZERO, RandomCalls.GWEI))) {
      chains.compareBalance(payee);
    }
  }

  private void deposit() throws IOException, InterruptedException {
    BigInteger wei = any.wei(any.usually(1 + any.below(99), 0, Long.MAX_VALUE));
    if (exit.isPresent() && any.oneIn(3)) {
      exit.get().depositOnce(data(), wei);
    } else {
      any.send(any.oneOf(any.users), bridge, StateBridgeContract.deposit(data()), wei);
    }
  }

  private void construct() throws IOException {
    AbiWriter call = new AbiWriter().word(any.oneIn(3) ? Hash.ZERO : genesis);
    call.address(
        any.oneIn(2)
            ? lightClient.address()
            : any.oneOf(List.of(bridge.address(), EthereumAddress.ZERO, any.users.getFirst())));
    call.number(any.usually(1024, 0, 1025, -1))
        .number(any.usually(30 * 86_400, 0, 30 * 86_400 + 1));
    call.number(ModelL1.CHAIN_ID + any.below(2));
    if (exit.isPresent()) {
      call.number(any.oneOf(List.of(0L, 14 * DAY - 1, 14 * DAY, 180 * DAY, 180 * DAY + 1)));
      call.bytes(any.bytes(any.oneOf(List.of(0, 1, 214, 215))));
    }
    any.construct(bridge.name(), call);
  }

  private void view() throws IOException {
    long head = chains.model.head();
    AbiWriter index = number(any.usually(any.below(messages() + 1), -1));
    switch (any.below(8)) {
      case 0 -> any.viewOne(lightClient, "HISTORY() genesis() committee() newest()", index);
      case 1 -> any.view(lightClient, "lagOverEscapeHatchThreshold(uint256)", number(any.below(4)));
      case 2 -> chains.same("eth_getStorageAt", lightClient.address().toString(), "0x0", "latest");
      case 3 ->
          any.viewOne(
              bridge,
              "genesis() lightClient() step() window() deployedIn() exit() chainId()",
              index);
      case 4 -> any.viewOne(bridge, "roots(uint64) paid(uint64) sentAt(uint64)", index);
      case 5 ->
          any.view(
              bridge,
              "read(uint64,uint64)",
              index.number(
                  any.oneOf(
                      List.of(
                          head, head - any.below(9), head + 1, deployedIn - any.below(2), -1L))));
      default ->
          any.viewOne(bridge, "next() count() age() overdue() isOpen() withdrawals()", index);
    }
  }

  private int messages() {
    return chains.model.latest().messages(bridge.address()).size();
  }

  private Bytes data() {
    return any.bytes(any.usually(1 + any.below(40), 0, 4096, 4097));
  }

  private static List<Hash> leaves(List<Withdrawal> all) {
    return all.stream()
        .map(it -> new CanonicalWriter(33).u8(0).hash(it.commitment()).sha256())
        .toList();
  }

  private static AbiWriter number(long value) {
    return new AbiWriter().number(value);
  }

  private static AbiWriter words(FinalizedState state) {
    AbiWriter words = new AbiWriter();
    state.words().forEach(words::word);
    return words;
  }
}
