package io.hotshot4j.examples.l2adaptor.writer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.support.internal.http.Http;
import io.hotshot4j.support.internal.http.JsonRpc;
import io.hotshot4j.support.internal.l1.Account;
import io.hotshot4j.support.internal.l1.Deployer;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A payment that is repeated after a failure is mined once. */
class PaymentTest {
  private static final String SEND = "eth_sendRawTransaction";
  private static final String COUNT = "eth_getTransactionCount";

  private final ScriptedL1 l1 = new ScriptedL1();
  private final Http http = new Http("test", JsonRpc.MAX_RESPONSE_BYTES);
  private final Deployer payer =
      new Deployer(
          new JsonRpc(http, l1.url(), Duration.ofMinutes(1)), Account.key("%064x".formatted(1)));

  PaymentTest() throws IOException {}

  @AfterEach
  void end() {
    http.close();
    l1.close();
  }

  private void pay(long wei) throws Exception {
    payer.transactOnce(Optional.of(ScriptedL1.ROLLUP), Bytes.EMPTY, BigInteger.valueOf(wei));
  }

  private String failure(long wei) {
    return assertThrows(IOException.class, () -> pay(wei)).toString();
  }

  private List<Long> paid() {
    return l1.mined.stream().map(it -> it.transaction().value().longValueExact()).toList();
  }

  private String loseResponse(long wei) {
    l1.minesAtOnce = false;
    l1.losesSendResponse = true;
    String message = failure(wei);
    l1.minesAtOnce = true;
    l1.losesSendResponse = false;
    return message;
  }

  @Test
  void aRepeatFindsTheReceiptAlsoAfterOtherPayments() throws Exception {
    String message = loseResponse(5);
    l1.mine();
    assertTrue(message.contains(l1.mined.get(0).hash().toString()), message);
    pay(6);
    l1.balance = 0;
    pay(5);
    assertEquals(List.of(5L, 6L), paid());
    l1.balance = Long.MAX_VALUE;
    pay(5);
    assertEquals(List.of(5L, 6L, 5L), paid());
  }

  @Test
  void aPaymentThatWasReplacedOrRefusedIsSentAnew() throws Exception {
    loseResponse(5);
    pay(6);
    l1.errors.put(SEND, "-32000 busy");
    assertFalse(failure(5).contains("hash"));
    l1.errors.clear();
    pay(7);
    pay(5);
    assertEquals(List.of(6L, 7L, 5L), paid());
  }

  @Test
  void aRepeatKeepsItsNonceAndClosesAGap() throws Exception {
    pay(4);
    l1.minesAtOnce = false;
    l1.before.put(SEND, l1.mined::clear);
    assertTrue(failure(5).contains("reorganization"));
    l1.pooled = null;
    l1.minesAtOnce = true;
    pay(5);
    assertEquals(List.of(0L, 5L), paid());
    assertEquals(1, l1.mined.get(1).transaction().nonce());
  }

  @Test
  void aFailedPollIsRepeated() throws Exception {
    Runnable failOnce =
        () -> {
          l1.errors.put(COUNT, "-32005 over quota");
          l1.before.put(COUNT, l1.errors::clear);
        };
    l1.before.put(SEND, () -> l1.before.put(COUNT, failOnce));
    pay(5);
    assertEquals(List.of(5L), paid());
  }
}
