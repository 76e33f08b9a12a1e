package io.hotshot4j.program.internal.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TrustedProxiesTest {
  private static final TrustedProxies PROXIES = TrustedProxies.parse("10.0.0.0/8, ::1, fd00::/9");

  private static String client(String peer, List<String> forwarded, List<String> xForwardedFor) {
    return PROXIES.client(AddressRange.address(peer), forwarded, xForwardedFor).getHostAddress();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        // Who is no trusted proxy speaks for himself, whatever he says.
        "192.0.2.1 | 192.0.2.9 | 192.0.2.1",
        "11.0.0.1 | 192.0.2.9 | 11.0.0.1",
        "10.0.0.1 | 192.0.2.9 | 192.0.2.9",
        // What a client wrote stands on the left.
        "10.0.0.1 | 192.0.2.7, 192.0.2.9 | 192.0.2.9",
        "10.0.0.1 | 192.0.2.7, 192.0.2.9, 10.255.0.2 | 192.0.2.9",
        "10.0.0.1 | \", 192.0.2.9 | 192.0.2.9",
        "10.0.0.1 | nonsense, 10.0.0.2 | 10.0.0.2",
        "10.0.0.1 | 10.0.0.3, 10.0.0.2 | 10.0.0.3",
        "10.0.0.1 | 192.0.2.9:1234 | 192.0.2.9",
        "10.0.0.1 | unknown | 10.0.0.1",
        "0:0:0:0:0:0:0:1 | 2001:db8::5 | 2001:db8:0:0:0:0:0:5",
        "fd7f::1 | [2001:db8::5]:80 | 2001:db8:0:0:0:0:0:5",
        "fd80:0:0:0:0:0:0:1 | 192.0.2.9 | fd80:0:0:0:0:0:0:1",
      })
  void readsWhatTrustedProxiesHaveAdded(String peer, String header, String client) {
    assertEquals(client, client(peer, List.of(), List.of(header)));
    assertEquals(client, client(peer, List.of(), List.of(header.split(","))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "for=192.0.2.9 | 192.0.2.9",
        "for=192.0.2.7, For=192.0.2.9;proto=https | 192.0.2.9",
        "by=10.0.0.1; for=\"192.0.2.9:47011\" | 192.0.2.9",
        "for=\"[2001:db8::5]:4711\" | 2001:db8:0:0:0:0:0:5",
        "for=\"[2001:db8::5\" | 10.0.0.1",
        "for=\"192.0.2.7, for=192.0.2.9 | 192.0.2.9",
        "for=_hidden | 10.0.0.1",
        "proto=https | 10.0.0.1",
      })
  void readsTheStandardHeaderToo(String header, String client) {
    assertEquals(client, client("10.0.0.1", List.of(header), List.of()));
  }

  /** A proxy writes one header and passes on the other: that one is the client's. */
  @Test
  void headersThatContradictEachOtherCountForNothing() {
    List<String> honest = List.of("192.0.2.9");
    assertEquals("10.0.0.1", client("10.0.0.1", List.of("for=192.0.2.1"), honest));
    assertEquals("192.0.2.9", client("10.0.0.1", List.of("for=192.0.2.9"), honest));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "localhost",
        "10.0.0.0/33",
        "10.0.0.0/",
        "10.0.0",
        "256.0.0.1",
        "010.0.0.1",
        "fe80::1%1",
        "1",
        "::1,",
        ":"
      })
  void otherTextIsRefused(String text) {
    assertThrows(IllegalArgumentException.class, () -> TrustedProxies.parse(text));
  }

  @Test
  void clientsOfIpv6CountByTheirNetwork() {
    AddressRange client = AddressRange.ofClient(AddressRange.address("2001:db8:1:2:3:4:5:6"));
    assertTrue(client.contains(AddressRange.address("2001:db8:1:2:ffff::")));
    assertFalse(client.contains(AddressRange.address("2001:db8:1:3::")));
    client = AddressRange.ofClient(AddressRange.address("192.0.2.1"));
    assertFalse(client.contains(AddressRange.address("192.0.2.2")));
  }
}
