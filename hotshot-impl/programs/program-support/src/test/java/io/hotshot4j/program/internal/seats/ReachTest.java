package io.hotshot4j.program.internal.seats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing here connects or asks a name server: the resolver only parses literals. */
class ReachTest {
  private static Reach.Resolver resolvingTo(String... literals) {
    return _ -> {
      InetAddress[] all = new InetAddress[literals.length];
      for (int i = 0; i < all.length; i++) {
        all[i] = InetAddress.getByName(literals[i]);
      }
      return all;
    };
  }

  private static String allowing(String url, String... addresses) {
    return Stream.of(Reach.values())
        .filter(reach -> allows(reach, url, addresses))
        .map(Reach::toString)
        .collect(Collectors.joining(" "));
  }

  private static boolean allows(Reach reach, String url, String... addresses) {
    try {
      reach.check(url, resolvingTo(addresses));
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  @ParameterizedTest
  @CsvSource({
    "203.0.113.7 2001:db8::7 172.15.0.1 172.32.0.1 100.63.0.1 100.128.0.1, public private loopback",
    "10.1.2.3 172.16.0.1 172.31.0.1 192.168.0.1 100.64.0.1 100.127.0.1, private loopback",
    "0.0.0.1 192.0.0.1 198.19.0.1 240.0.0.1 fd00::1 fec0::1 ::ffff:10.0.0.1, private loopback",
    "64:ff9b::a00:1 2002:a00:1:: 2001::1 ::a00:1, private loopback",
    "127.0.0.1 127.9.9.9 ::1 ::ffff:127.0.0.1, loopback",
    "169.254.0.1 ::ffff:169.254.0.1 fe80::1 0.0.0.0 :: 224.0.0.1 ff02::1, ''"
  })
  void everyAddressOfTheHostMustBeWithinReach(String addresses, String reaches) {
    for (String address : addresses.split(" ", -1)) {
      assertEquals(reaches, allowing("http://seat.example", address), address);
      assertEquals(reaches, allowing("https://seat.example", "203.0.113.8", address), address);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "seat.example",
        "http://",
        "http:seat.example",
        "ftp://seat.example",
        "http://seat.example:65536",
        "http://user@seat.example",
        "http://seat.example/?",
        "http://seat.example/#",
        "http://seat.example/a%3Fb",
        "http://seat.example/a;b",
        "http://seat.example/a\nb"
      })
  void onlyPlainUrlsAreCalled(String url) {
    assertThrows(IOException.class, () -> Reach.LOOPBACK.check(url, resolvingTo("203.0.113.7")));
  }

  @ParameterizedTest
  @CsvSource({
    "http://seat.example:81/a, 203.0.113.7, http://203.0.113.7:81/a",
    "http://seat.example, 2001:db8::7, http://[2001:db8:0:0:0:0:0:7]",
    "https://seat.example/a, 203.0.113.7, https://seat.example/a"
  })
  void anHttpUrlIsPinnedToTheCheckedAddress(String url, String address, URI called)
      throws IOException {
    assertEquals(called, Reach.PUBLIC.check(url, resolvingTo(address)));
  }

  @Test
  void thisMachinesPublicAddressIsNotPublic() throws IOException {
    InetAddress address = InetAddress.getByName("203.0.113.7");
    Reach.Resolver self =
        new Reach.Resolver() {
          @Override
          public InetAddress[] resolve(String host) {
            return new InetAddress[] {address};
          }

          @Override
          public List<InetAddress> own() {
            return List.of(address);
          }
        };
    assertThrows(IOException.class, () -> Reach.PUBLIC.check("http://seat.example", self));
    assertEquals("203.0.113.7", Reach.PRIVATE.check("http://seat.example", self).getHost());
  }

  @Test
  void aRefusalNamesTheOption() {
    assertEquals(
        "--stake-urls public does not allow its address",
        assertThrows(
                IOException.class,
                () -> Reach.PUBLIC.check("http://seat.example", resolvingTo("10.0.0.1")))
            .getMessage());
  }
}
