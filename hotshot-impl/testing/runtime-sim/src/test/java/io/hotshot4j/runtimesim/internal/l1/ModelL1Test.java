package io.hotshot4j.runtimesim.internal.l1;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.L1Connection;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.l1.L1Header;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.harness.VirtualTime;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.settlement.StakeTable;
import io.hotshot4j.settlement.StakeTerms;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Blocks, the pool and providers. {@code ModelDifferentialTest} covers the contracts. */
class ModelL1Test {
  private static final String SECRET = DeployedBridge.secret(1);
  private static final EthereumKey KEY = EthereumKey.of(Bytes.ofHex(SECRET));
  private static final EthereumAddress BOB = EthereumAddress.parse("0x" + "b0".repeat(20));

  private final VirtualTime time = new VirtualTime(1);
  private final ModelL1 l1 = new ModelL1(time, Duration.ofSeconds(1), 4, 2);
  private final ModelProvider provider = l1.provider("node", 1);

  @BeforeEach
  void fund() {
    l1.setBalance(KEY.address(), BigInteger.TEN.pow(18));
    l1.setBaseFee(100);
  }

  private void payBob(long nonce, long price) throws IOException {
    BigInteger fee = BigInteger.valueOf(price);
    var content =
        new EthereumTransaction(
            EthereumTransaction.Type.DYNAMIC_FEE,
            ModelL1.CHAIN_ID,
            nonce,
            fee,
            fee,
            21_000,
            Optional.of(BOB),
            BigInteger.ONE,
            Bytes.EMPTY,
            List.of());
    provider.call("eth_sendRawTransaction", "0x" + content.sign(KEY).encoded().toHex());
  }

  private long paidAfter(int blocks) throws InterruptedException {
    time.sleep(Duration.ofSeconds(blocks));
    return l1.latest().balance(BOB).longValue();
  }

  private void assertRefused(String reason, long nonce, long price) {
    assertTrue(assertThrows(RpcErrorException.class, () -> payBob(nonce, price)).mentions(reason));
  }

  @Test
  void thePoolChecksNoncesFeesAndFunds() throws Exception {
    payBob(1, 100);
    payBob(0, 95);
    assertEquals(0, paidAfter(3));
    assertRefused("already known", 0, 95);
    assertRefused("underpriced", 0, 103);
    payBob(0, 104);
    assertEquals(2, paidAfter(1));
    assertEquals(21_000 * 204, l1.latest().fees(KEY.address()).longValue());
    assertRefused("nonce too low", 1, 200);

    payBob(2, 100);
    l1.setBalance(KEY.address(), BigInteger.ZERO);
    assertEquals(2, paidAfter(1));
    assertRefused("insufficient funds", 2, 100);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReorganizationStopsAtTheFinalizedBlock(boolean drops) throws Exception {
    paidAfter(1);
    payBob(0, 100);
    paidAfter(1);
    payBob(1, 100);
    paidAfter(5);
    l1.stallFinality(Duration.ofSeconds(11));
    assertEquals(2, paidAfter(10));
    L1Header finalized = L1Header.read(provider, 2);
    L1Header next = L1Header.read(provider, 3);

    l1.reorganize(100, time.random(), drops);

    assertEquals(finalized, L1Header.read(provider, L1Header.FINALIZED));
    assertNotEquals(next, L1Header.read(provider, 3));
    assertEquals(1, paidAfter(0));
    assertEquals(drops ? 1 : 2, paidAfter(1));
    assertEquals(14, l1.finalized());
  }

  @ParameterizedTest
  @EnumSource(names = {"RATE_LIMITED", "LAGGING", "LOSES_ANSWERS"})
  void clientsDeployAndStakeDespiteAFault(ModelProvider.Fault fault) throws Exception {
    provider.fail(fault, Duration.ofDays(1));
    L1Connection connection = provider.connect(time);
    String bridge =
        Rollup.deployment(ScriptedChain.GENESIS).withoutExit().step(1).deploy(connection, SECRET);
    String table = StakeTable.deploy(connection, SECRET, bridge, StakeTerms.open(1, 1));
    try (StakeTable stakes =
        StakeTable.builder(table, connection)
            .genesis(ScriptedChain.GENESIS)
            .payer(SECRET)
            .connect()) {
      assertEquals(Optional.empty(), stakes.verifyLightClient());
      stakes.register(Ed25519.insecureKeyPair(1), 5);
      assertEquals(5, stakes.seal().members().getFirst().stake());
    }
    assertTrue(provider.strikes(fault) > 0);
  }

  @ParameterizedTest
  @EnumSource(names = {"DOWN", "NO_OLD_STATE"})
  void aFaultEndsByItself(ModelProvider.Fault fault) throws Exception {
    Callable<Json> read = () -> provider.call("eth_getBalance", BOB.toString(), L1Header.FINALIZED);
    provider.fail(fault, Duration.ofSeconds(9));
    paidAfter(8);
    assertThrows(RpcException.class, read::call);
    paidAfter(1);
    read.call();
    assertEquals(1, provider.strikes(fault));
  }
}
