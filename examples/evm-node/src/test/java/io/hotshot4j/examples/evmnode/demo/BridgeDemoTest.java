package io.hotshot4j.examples.evmnode.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.examples.evmnode.bridge.Ether;
import java.math.BigInteger;
import org.junit.jupiter.api.Test;

class BridgeDemoTest {
  @Test
  void aBalanceShowsTheSmallestFee() {
    BigInteger ether = Ether.parse("1");
    assertEquals("1.000000", BridgeDemo.rounded(ether));
    assertEquals("0.999999", BridgeDemo.rounded(ether.subtract(BigInteger.ONE)));
  }
}
