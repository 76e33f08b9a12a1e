package io.hotshot4j.runtimesim.internal.l1;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.L1Connection;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.l1.BatchWriter;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.harness.VirtualTime;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.rollup.L1Wallet;
import io.hotshot4j.runtimesim.internal.l1.ScriptedChain.Kind;
import io.hotshot4j.settlement.L1Contracts;
import io.hotshot4j.settlement.internal.l1.Deposits;
import io.hotshot4j.settlement.internal.l1.InboxContract;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Wallets deposit only while a chain settles. */
class ClosedBridgeTest {
  private static final Duration WINDOW = Duration.ofMinutes(20);
  private static final Bytes DATA = Bytes.ofUtf8("alice");
  private static final String USER = DeployedBridge.secret(3);

  /** The user's clock stands still, because only that of L1 may count. */
  private static boolean isOpen(Kind kind, ScriptedChain chain) throws IOException {
    L1Connection l1 = chain.l1.provider.connect(new VirtualTime(0));
    String bridge = chain.l1.bridge.toString();
    return kind == Kind.EVM
        ? L1Contracts.connect(l1).whyClosed(bridge).isEmpty()
        : L1Wallet.connect(l1, bridge, USER).isOpen();
  }

  private static Callable<?> deposit(Kind kind, ScriptedChain chain) {
    return deposit(kind, chain, chain.l1.provider.connect(chain.time));
  }

  private static Callable<?> deposit(Kind kind, ScriptedChain chain, L1Connection l1) {
    String bridge = chain.l1.bridge.toString();
    L1Wallet wallet = L1Wallet.connect(l1, bridge, USER);
    L1Contracts contracts = L1Contracts.connect(l1, USER, _ -> {});
    return () ->
        kind == Kind.EVM
            ? contracts.deposit(bridge, wallet.address(), ModelContract.GWEI)
            : wallet.deposit(1, DATA);
  }

  private static void settleOnce(ScriptedChain chain) throws InterruptedException {
    BatchWriter payer = chain.payer(1, Optional.empty());
    chain.time.sleep(ScriptedChain.MINUTE);
    payer.close();
  }

  private static void assertRefused(String text, Callable<?> deposit) {
    String message = assertThrows(IOException.class, deposit::call).toString();
    assertTrue(message.contains(text), message);
  }

  @ParameterizedTest
  @EnumSource
  void aBridgeIsOpenForAWindowAfterEachState(Kind kind) throws Exception {
    try (ScriptedChain chain = new ScriptedChain(kind, 1, WINDOW)) {
      assertFalse(isOpen(kind, chain));
      assertRefused("open", deposit(kind, chain));
      settleOnce(chain);
      long age = chain.time.currentTimeMillis() - chain.l1.states().getFirst().timestampMillis();
      chain.time.sleep(WINDOW.minusMillis(age));
      assertTrue(isOpen(kind, chain));

      chain.time.sleep(Duration.ofSeconds(12));
      assertFalse(isOpen(kind, chain));
      assertRefused("window of 1200 s", deposit(kind, chain));
      assertEquals(List.of(), chain.l1.pending());

      chain.time.sleep(WINDOW);
      chain.postAsThirdParty(chain.l1.height() + 1);
      assertFalse(isOpen(kind, chain), "an old state was posted late");
      settleOnce(chain);
      deposit(kind, chain).call();
      assertEquals(ModelContract.GWEI, chain.l1.model.latest().balance(chain.l1.bridge));

      chain.time.sleep(WINDOW.plusMinutes(1));
      chain.postAsThirdParty(chain.height());
      assertFalse(isOpen(kind, chain), "the deposit is overdue");
    }
  }

  @ParameterizedTest
  @EnumSource
  void aLaggingProviderDoesNotCloseABridgeThatAWalletHasSeenOpen(Kind kind) throws Exception {
    for (int seed = 0; seed < 8; seed++) {
      System.out.println("seed " + seed);
      try (ScriptedChain chain = new ScriptedChain(kind, 1, WINDOW)) {
        ModelProvider provider = new ModelProvider(chain.l1.model, chain.time, "late", seed);
        L1Connection l1 = provider.connect(chain.time);
        String bridge = chain.l1.bridge.toString();
        L1Wallet wallet = L1Wallet.connect(l1, bridge, USER);
        L1Contracts contracts = L1Contracts.connect(l1, USER, _ -> {});
        Callable<Boolean> isOpen =
            kind == Kind.EVM ? () -> contracts.whyClosed(bridge).isEmpty() : wallet::isOpen;
        chain.time.sleep(ScriptedChain.MINUTE);
        chain.payer(1, Optional.empty());
        chain.secondsUntil(chain.l1::isOpen);
        assertTrue(isOpen.call());

        provider.fail(ModelProvider.Fault.LAGGING, WINDOW);
        assertTrue(isOpen.call());
        deposit(kind, chain, l1).call();
        assertEquals(2, chain.l1.messages());
      }
    }
  }

  @Test
  void aClosedBridgeIsVerifiedAndPaysClaims() throws Exception {
    try (ScriptedChain chain = new ScriptedChain(Kind.STATE_MACHINE, 1, WINDOW)) {
      settleOnce(chain);
      L1Wallet wallet =
          L1Wallet.connect(chain.l1.provider.connect(chain.time), chain.l1.bridge.toString(), USER);
      wallet.deposit(1, DATA);
      chain.withdrawals++;
      chain.transact();
      settleOnce(chain);
      chain.time.sleep(WINDOW);

      assertFalse(wallet.isOpen());
      wallet.verify(ScriptedChain.GENESIS);
      assertTrue(wallet.claim(new Claim(ScriptedChain.WITHDRAWAL, 1, List.of())));
      assertEquals(0, wallet.bridgeGwei());
    }
  }

  @ParameterizedTest
  @CsvSource({"STATE_MACHINE,false", "STATE_MACHINE,true", "EVM,false", "EVM,true"})
  void aDepositIsResumedAfterTheClosingUnlessL1HasLostIt(Kind kind, boolean isLost)
      throws Exception {
    try (ScriptedChain chain = new ScriptedChain(kind, 1, WINDOW)) {
      settleOnce(chain);
      Callable<?> deposit = deposit(kind, chain);
      Scheduler.Task interrupted = chain.time.start("user", new FutureTask<>(deposit));
      chain.time.sleep(Duration.ofSeconds(1));
      interrupted.stop();
      chain.l1.model.pool.entries.removeIf(_ -> isLost);
      chain.time.sleep(WINDOW);

      if (isLost) {
        assertRefused("may be mined nevertheless", deposit);
      } else {
        deposit.call();
      }
      assertRefused("closed", deposit);
      assertEquals(isLost ? 1 : 2, chain.l1.messages());
    }
  }

  /** The provider has no old states, many blocks have passed, and it may lack their logs. */
  @ParameterizedTest
  @CsvSource({
    "false, false, false",
    "false, true, false",
    "true, false, false",
    "false, true, true",
    "true, false, true"
  })
  void anOldDepositIsFoundSpedUpOrCancelled(boolean cancels, boolean hidesLogs, boolean answersZero)
      throws Exception {
    try (ScriptedChain chain = new ScriptedChain(Kind.STATE_MACHINE, 1, WINDOW)) {
      settleOnce(chain);
      ModelL1 model = chain.l1.model;
      Json noLogs = Json.parse("the logs", Json.write(List.of()));
      Rpc pruned =
          new Rpc() {
            @Override
            public Json call(String method, @Nullable Object... parameters) throws RpcException {
              if (method.equals("eth_getTransactionCount")
                  && parameters[1] instanceof String tag
                  && tag.startsWith("0x")
                  && Long.decode(tag) < model.head() - 128) {
                if (answersZero) {
                  return Json.of(method, "0x0"); // As Besu does.
                }
                throw BackEnd.error(BackEnd.NO_STATE);
              }
              if (hidesLogs && method.equals("eth_getLogs")) {
                return noLogs;
              }
              return chain.l1.call(method, parameters);
            }

            @Override
            public URI server() {
              return chain.l1.server();
            }
          };
      Callable<?> deposit =
          deposit(Kind.STATE_MACHINE, chain, new L1Client(List.of(pruned), chain.time));
      Scheduler.Task interrupted = chain.time.start("user", new FutureTask<>(deposit));
      chain.time.sleep(Duration.ofSeconds(1));
      interrupted.stop();
      EthereumTransaction old = model.pool.entries.removeFirst().signed().orElseThrow();
      chain.time.sleep(Duration.ofHours(1));
      settleOnce(chain); // The bridge takes the speed-up only while the chain settles.
      EthereumTransaction replacement =
          new EthereumTransaction(
              old.type(),
              old.chainId(),
              old.nonce(),
              old.maxPriorityFee().shiftLeft(1),
              old.maxFee().shiftLeft(1),
              old.gasLimit() + 1,
              old.to(),
              cancels ? BigInteger.ZERO : old.value(),
              cancels ? Bytes.EMPTY : old.data(),
              List.of());
      model.head();
      model.pool.add(replacement.sign(Payer.of(USER).requireKey()).encoded(), model.latest());
      chain.time.sleep(Duration.ofHours(2));

      long before = chain.l1.requests;
      if (cancels) {
        assertRefused("does not make this payment", deposit);
      } else {
        assertEquals(1L, deposit.call());
      }
      assertTrue(chain.l1.requests - before < 100, "it has read block after block");
      assertEquals(cancels ? 1 : 2, chain.l1.messages());
    }
  }

  /** An interval of 0 stands for none. The times are in seconds. */
  @ParameterizedTest
  @CsvSource({
    "STATE_MACHINE,1200,0",
    "STATE_MACHINE,1200,86400",
    "EVM,1200,0",
    "EVM,1200,1200",
    "EVM,72,0"
  })
  void anIdleChainStaysOpenWithAnyInterval(Kind kind, int window, int interval) throws Exception {
    try (ScriptedChain chain = new ScriptedChain(kind, 1, Duration.ofSeconds(window))) {
      chain.payer(1, Optional.of(Duration.ofSeconds(interval)).filter(it -> !it.isZero()));
      chain.secondsUntil(chain.l1::isOpen);
      assertStaysOpen(chain);
    }
  }

  @Test
  void aSecondPayerTakesOverBeforeTheBridgeCloses() throws Exception {
    try (ScriptedChain chain = new ScriptedChain(Kind.EVM, 1, WINDOW)) {
      BatchWriter first = chain.payer(1, Optional.of(Duration.ofDays(1)));
      chain.time.sleep(Duration.ofSeconds(1));
      chain.payer(2, Optional.of(Duration.ofDays(1)));
      chain.time.sleep(WINDOW);
      first.close();
      assertStaysOpen(chain);
    }
  }

  private static void assertStaysOpen(ScriptedChain chain) throws Exception {
    InboxContract bridge = new InboxContract(chain.l1, chain.l1.bridge);
    for (int block = 0; block < 120; block++) {
      assertEquals(Optional.empty(), Deposits.whyStale(bridge));
      chain.time.sleep(Duration.ofSeconds(12));
    }
  }
}
