package io.hotshot4j.examples.contracts;

import static io.hotshot4j.examples.contracts.SettledChain.GENESIS;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.ethereum.internal.l1.BatchWriter;
import io.hotshot4j.ethereum.internal.l1.Batches.Batch;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.Destination;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.l1.WriterSettings;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.ethereum.internal.types.Mnemonic;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.VirtualTime;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import io.hotshot4j.settlement.internal.l1.BridgeKind;
import io.hotshot4j.settlement.internal.l1.Confirmations;
import io.hotshot4j.settlement.internal.l1.InboxContract;
import io.hotshot4j.settlement.internal.l1.LightClientContract;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The committed bridge on a real EVM, with calls and proofs made in Java. */
@Tag("slow")
class InboxContractTest {
  private static final EthereumKey PAYER = Mnemonic.account("test ".repeat(11) + "junk", 1);
  private static final EthereumKey USER = EthereumKey.of(Bytes.ofHex("22".repeat(32)));
  private static final BigInteger ETHER = BigInteger.TEN.pow(18);
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  private final Anvil l1 = Anvil.manual(Tools.anvil(Program.tools()));
  private final StringBuilder table = new StringBuilder();

  InboxContractTest() throws Exception {}

  @BeforeAll
  static void needsNpm() throws Exception {
    NodeJs.assumeNpm();
  }

  @AfterEach
  void stop() {
    l1.close();
  }

  @Test
  void aRoundTripCostsWhatTheReadmeSays() throws Exception {
    SettledChain chain = new SettledChain(l1);
    InboxContract bridge = bridge(chain);
    EthereumAddress exit = bridge.exit().orElseThrow();
    assertEquals(InboxContract.exitOf(31337, bridge.address()), exit);
    assertEquals(GENESIS, bridge.genesis());
    Block opening = chain.deliver(bridge.address(), 1);
    Block later = chain.deliver(bridge.address(), 2);
    SignedTransaction transfer = transfer(exit);
    List<Transaction> entries = new ArrayList<>(List.of(entry(1, Bytes.ofUtf8("fields"))));
    for (int i = 0; i < 128; i++) {
      entries.add(entry(2, i == 0 ? transfer.encoded() : Bytes.ofUtf8("transaction " + i)));
    }
    Payload payload = Payload.of(entries);
    Block carrier = chain.execute(payload, Bytes.EMPTY);
    chain.idle(1021);
    chain.settle();

    send(bridge, InboxContract.confirm(chain.prove(opening)), BigInteger.ZERO);
    assertEquals(
        1, Contract.number(new Contract(l1.rpc(), bridge.address()).read("openedAt()", 1), 0));
    Json deposited = send(bridge, InboxContract.deposit(USER.address()), ETHER);
    assertEquals(1, bridge.indexIn(deposited));
    row("`deposit`", deposited);
    row("`confirm`", send(bridge, InboxContract.confirm(chain.prove(later)), BigInteger.ZERO));
    Bytes proof =
        NamespaceTree.of(payload).proveTransaction(1).write(new CanonicalWriter(64)).toBytes();
    assertFalse(bridge.paid(transfer.hash()).isSet());
    Bytes call = InboxContract.withdraw(chain.prove(carrier), proof, entries.get(1));
    row("`withdraw` to an empty account", send(bridge, call, BigInteger.ZERO));
    assertTrue(bridge.paid(transfer.hash()).isSet());
    assertEquals(
        ETHER, l1.rpc().call("eth_getBalance", USER.address().toString(), "latest").quantity());

    measureMessages(bridge.address().toString());
    assertTrue(
        Files.readString(Path.of("README.md")).replace("\r\n", "\n").contains(table),
        () -> "the table in README.md is not what was measured:\n" + table);
  }

  private void measureMessages(String inbox) throws IOException {
    l1.rpc().call("evm_setAutomine", false);
    byte[] data = new byte[4096];
    Arrays.fill(data, (byte) 1);
    row("`send`, 128 bytes", l1.transact(inbox, InboxContract.send(7, Bytes.wrap(data, 0, 128))));
    Bytes largest = InboxContract.send(7, Bytes.wrap(data));
    row("`send`, 4,096 bytes", l1.transact(inbox, largest));
    for (int i = 1; i < 16; i++) {
      l1.transact(inbox, largest);
    }
    long head = l1.rpc().call("eth_blockNumber").counter();
    Bytes read = new AbiWriter().number(3).number(head).call("read(uint64,uint64)");
    row("`read` of 16 messages of 4,096 bytes", l1.transact(inbox, read));
  }

  @ParameterizedTest
  @ValueSource(strings = {"top", "parent", "path", "slow", "pruned"})
  void aFaultyNodeCostsOneShortRoundAndALongSearchEnds(String fault) throws Exception {
    SettledChain chain = new SettledChain(l1);
    EthereumAddress inbox = bridge(chain).address();
    Block expected = chain.deliver(inbox, 1);
    chain.idle(20);
    chain.settle();
    VirtualTime time = new VirtualTime(0);
    AtomicBoolean isFaulty = new AtomicBoolean();
    Confirmations.Chain nodes =
        new Confirmations.Chain() {
          @Override
          public Block block(long height) throws IOException {
            if (fault.equals("pruned") && height < 10) {
              throw new IOException("pruned");
            }
            assertDoesNotThrow(() -> time.sleep(Duration.ofSeconds(isFaulty.get() ? 4 : 1)));
            boolean lies = fault.equals("top") || (fault.equals("parent") && height < 21);
            return chain.block(isFaulty.get() && lies ? 0 : height);
          }

          @Override
          public List<Hash> path(long height, long until) {
            return isFaulty.get() && fault.equals("path") ? List.of() : chain.path(height, until);
          }
        };
    Confirmations calls = new Confirmations(inbox, GENESIS, nodes, time);
    for (int round = 0; ; round++) {
      assertTrue(round < 40, "the search does not end");
      isFaulty.set(round < 8);
      long began = time.nanoTime();
      try {
        assertEquals(
            Optional.of(InboxContract.confirm(chain.prove(expected))), calls.next(l1.rpc()));
        return;
      } catch (IOException _) {
        if (fault.equals("pruned") && round == 5) {
          expected = chain.deliver(inbox, 1);
        }
        chain.idle(fault.equals("pruned") ? 1 : 20);
        chain.settle();
      } finally {
        assertTrue(
            Duration.ofNanos(time.nanoTime() - began).toSeconds() <= 16,
            "a round took " + Duration.ofNanos(time.nanoTime() - began));
      }
    }
  }

  @Test
  void theWriterConfirmsMessage0AtOnceAndOthersAfterHalfTheWindow() throws Exception {
    SettledChain chain = new SettledChain(l1);
    InboxContract bridge = bridge(chain);
    try (BatchWriter writer = writer(chain, bridge.address())) {
      round(writer, "");
      chain.deliver(bridge.address(), 1);
      chain.settle();
      round(writer, "");
      assertEquals(1, bridge.next());

      send(bridge, InboxContract.deposit(USER.address()), ETHER);
      chain.deliver(bridge.address(), 2);
      chain.idle(50);
      chain.settle();
      pass(Duration.ofHours(5));
      round(writer, "");
      assertEquals(1, bridge.next());
      pass(Duration.ofMinutes(61));
      round(writer, "");
      assertEquals(2, bridge.next());

      // Nothing is sent for a message that the chain has not delivered.
      send(bridge, InboxContract.deposit(USER.address()), ETHER);
      long gas = writer.gasUsedToday();
      pass(Duration.ofHours(7));
      round(writer, "");
      pass(Duration.ofHours(6));
      round(writer, "message 2 is overdue");
      assertEquals(gas, writer.gasUsedToday());
      chain.deliver(bridge.address(), 3);
      chain.settle();
      round(writer, "");
      assertFalse(bridge.isOverdue());
    }
  }

  @Test
  void theWriterSendsNothingUnlessTheChainFollowsItsInbox() throws Exception {
    SettledChain chain = new SettledChain(l1);
    InboxContract bridge = bridge(chain);
    Bytes creation = InboxContract.inbox(GENESIS, EthereumAddress.ZERO, 1, Duration.ofSeconds(1));
    EthereumAddress plain = wallet().pay(payment -> payment.create(creation, BigInteger.ZERO));
    send(
        new InboxContract(l1.rpc(), plain),
        InboxContract.send(7, creation.slice(0, 9)),
        BigInteger.ZERO);
    try (BatchWriter writer = writer(chain, bridge.address());
        BatchWriter withoutLightClient = writer(chain, plain)) {
      chain.idle(100);
      chain.execute(Payload.EMPTY, Bytes.EMPTY);
      chain.idle(2);
      chain.settle();
      round(writer, "");
      assertEquals(4, chain.reads, "the search ends at the latest execution block");
      chain.deliver(plain, 1);
      chain.settle();
      round(writer, "the chain follows the inbox " + plain);
      round(withoutLightClient, "");
      assertEquals(0, writer.gasUsedToday() + withoutLightClient.gasUsedToday());
    }
  }

  private InboxContract bridge(SettledChain chain) throws Exception {
    l1.rpc().call("evm_setAutomine", true);
    Bytes creation = BridgeKind.EVM.creation(GENESIS, chain.lightClient, 1, InboxContract.WINDOW);
    return new InboxContract(l1.rpc(), wallet().pay(payment -> payment.create(creation, ETHER)));
  }

  /** Creates what is missing, and adds an ether if the bridge has this balance. */
  private void deploy(BridgeCreation contracts, BigInteger balance) throws Exception {
    wallet()
        .pay(payment -> {
          contracts.create(payment);
          contracts.fund(payment, balance, ETHER);
          return contracts;
        });
  }

  private BatchWriter writer(SettledChain chain, EthereumAddress inbox) {
    WriterSettings settings =
        new WriterSettings(
            chain.lightClient,
            INTERVAL,
            INTERVAL,
            1L << 40,
            1L << 40,
            INTERVAL.multipliedBy(5),
            Optional.empty());
    Destination upToDate =
        new Destination() {
          @Override
          public long writtenUntil(Contract contract) {
            return 0;
          }

          @Override
          public Optional<Batch> next(Contract contract) {
            return Optional.empty();
          }
        };
    return settings
        .writer(new L1Client(List.of(l1.rpc()), Scheduler.SYSTEM), Payer.of(PAYER), upToDate)
        .confirming(new Confirmations(inbox, GENESIS, chain, Scheduler.SYSTEM));
  }

  private static void round(BatchWriter writer, String problem) throws InterruptedException {
    assertEquals(INTERVAL, writer.round());
    assertEquals(problem.isEmpty(), writer.problem().isEmpty(), writer.problem());
    assertTrue(writer.problem().contains(problem), writer.problem());
  }

  private void pass(Duration time) throws IOException {
    l1.rpc().call("evm_increaseTime", time.toSeconds());
    l1.rpc().call("evm_mine");
  }

  private Json send(InboxContract inbox, Bytes call, BigInteger wei) throws Exception {
    return wallet().pay(payment -> payment.send(inbox.address(), call, wei));
  }

  private Sender wallet() {
    return Sender.wallet(new L1Client(List.of(l1.rpc()), Scheduler.SYSTEM), Payer.of(PAYER));
  }

  private void row(String name, Json receipt) throws IOException {
    table.append(
        String.format(Locale.ROOT, "| %s | %,d |\n", name, receipt.field("gasUsed").counter()));
  }

  private static SignedTransaction transfer(EthereumAddress to) {
    BigInteger fee = BigInteger.TEN.pow(9);
    return new EthereumTransaction(
            EthereumTransaction.Type.DYNAMIC_FEE,
            1337,
            0,
            fee,
            fee,
            21_000,
            Optional.of(to),
            ETHER,
            Bytes.EMPTY,
            List.of())
        .sign(USER);
  }

  private static Transaction entry(long namespace, Bytes content) {
    return Transaction.of(new CanonicalWriter(64).i64(namespace).raw(content).toBytes());
  }

  @Test
  void theProxyCreatesTheContractsAtTheirComputedAddressesOnce() throws Exception {
    l1.rpc().call("evm_setAutomine", true);

    BridgeCreation contracts =
        new BridgeCreation(BridgeKind.EVM, GENESIS, Epoch.FIRST, GENESIS, 1, InboxContract.WINDOW);

    for (BigInteger balance : List.of(BigInteger.ZERO, ETHER)) {
      deploy(contracts, balance);
    }
    // Another run had read the same balance.
    assertThrows(IOException.class, () -> deploy(contracts, ETHER));

    InboxContract bridge = new InboxContract(l1.rpc(), contracts.bridge());
    assertEquals(Optional.of(contracts.lightClient()), bridge.lightClient());
    assertEquals(
        GENESIS, new LightClientContract(l1.rpc(), contracts.lightClient()).committee("latest"));
    assertEquals(
        ETHER.shiftLeft(1),
        l1.rpc().call("eth_getBalance", bridge.address().toString(), "latest").quantity());
    assertEquals(1, bridge.count());
  }
}
