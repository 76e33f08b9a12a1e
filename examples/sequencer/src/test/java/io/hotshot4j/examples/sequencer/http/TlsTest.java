package io.hotshot4j.examples.sequencer.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.client.TransactionStatus;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.http.Access;
import io.hotshot4j.program.internal.http.PemPair;
import io.hotshot4j.query.SampleChain;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TlsTest {
  private SampleCertificate first;
  private SampleCertificate second;

  @TempDir Path directory;
  private Access.Tls files;

  @BeforeAll
  void makeCertificates(@TempDir Path made) throws Exception {
    first = SampleCertificate.make(made, "EC");
    second = SampleCertificate.make(made, "RSA");
  }

  @BeforeEach
  void place() throws Exception {
    files = new Access.Tls(directory.resolve("fullchain.pem"), directory.resolve("privkey.pem"));
    write(first.certificatePem() + second.certificatePem(), first.keyPem());
  }

  @Test
  void everyFormOfAKeyIsRead() throws Exception {
    for (SampleCertificate sample : List.of(first, second)) {
      for (String key : List.of(sample.keyPem(), sample.olderKeyPem())) {
        for (String text : List.of(key, "Bag Attributes\r\n" + key.replace("\n", "\r\n"))) {
          PemPair pair = PemPair.read(files, sample.certificatePem(), text);
          assertEquals(sample.key(), pair.key(), text.lines().findFirst().orElseThrow());
          assertEquals(List.of(sample.certificate()), pair.chain());
        }
      }
    }
  }

  @Test
  @Tag("slow")
  void aStalledCertificateFileDelaysNoHandshake() throws Exception {
    try (ApiFixture api = start()) {
      StalledFile stalled = new StalledFile(api, files.certificate());
      try (stalled) {
        assertTimeoutPreemptively(
            Duration.ofSeconds(60), () -> assertEquals("EC", served(api, first)));
      }
    }
  }

  @Test
  void whatDoesNotFitIsNamed() throws Exception {
    String certificate = first.certificatePem();
    String key = first.keyPem();
    assertFault(certificate, second.keyPem(), "privkey.pem does not match", "CN=EC");
    assertFault(second.certificatePem() + certificate, key, "does not match", "CN=RSA");
    assertFault(key, certificate, "fullchain.pem contains no certificate", "certbot");
    assertFault(certificate, certificate, "privkey.pem contains no private key", "certbot");
    assertFault(certificate, "", "privkey.pem contains no private key");
    assertFault(certificate.replaceAll("(?s)MII.{80}", "MII"), key, "fullchain.pem is damaged");
    for (String encrypted :
        List.of(
            key.replace("PRIVATE", "ENCRYPTED PRIVATE"),
            second
                .olderKeyPem()
                .replace("KEY-----\nMII", "KEY-----\nProc-Type: 4,ENCRYPTED\n\nMII"))) {
      assertFault(certificate, encrypted, "privkey.pem is encrypted", "without a password");
    }
    Files.delete(files.key());
    ProgramException missing = assertThrows(ProgramException.class, this::start);
    assertEquals(files.key() + " does not exist", missing.getMessage());
  }

  @Test
  void answersAndStreamsAndTheClientLibraryGoOverTls() throws Exception {
    try (ApiFixture api = start()) {
      HttpClient client = HttpClient.newBuilder().sslContext(first.trusted()).build();
      assertEquals("EC", served(api, first));
      CompletableFuture<String> update = new CompletableFuture<>();
      WebSocket socket =
          client
              .newWebSocketBuilder()
              .buildAsync(
                  URI.create("wss://localhost:" + api.port() + "/live/updates"), text(update))
              .get(20, TimeUnit.SECONDS);
      assertTrue(update.get(20, TimeUnit.SECONDS).startsWith("{"));
      socket.abort();
      SSLContext before = SSLContext.getDefault();
      SSLContext.setDefault(first.trusted());
      List<URI> nodes = List.of(URI.create("https://localhost:" + api.port()));
      try (HotShotClient user = HotShotClient.connect(SampleChain.GENESIS.hash(), nodes)) {
        Hash hash = user.submit(7, Bytes.ofUtf8("over TLS"));
        assertEquals(TransactionStatus.PENDING, user.status(hash));
      } finally {
        SSLContext.setDefault(before);
      }
    }
  }

  @Test
  @Tag("slow")
  void aNewCertificateIsTakenOverOnceItsKeyIsThere() throws Exception {
    try (ApiFixture api = start()) {
      assertEquals("EC", served(api, first));
      Files.writeString(files.certificate(), second.certificatePem());
      api.lookAtFiles();
      assertEquals("EC", served(api, first));
      Files.writeString(files.key(), second.olderKeyPem());
      api.lookAtFiles();
      assertThrows(SSLHandshakeException.class, () -> served(api, first));
      assertEquals("RSA", served(api, second));
      Files.delete(files.key());
      api.lookAtFiles();
      assertEquals("RSA", served(api, second));
    }
  }

  @Test
  void theExpiryOfTheCertificateIsAMeter() {
    try (ApiFixture api = start()) {
      MeterRegistry registry = new SimpleMeterRegistry();
      api.bindTo(registry);
      assertEquals(
          first.certificate().getNotAfter().toInstant().getEpochSecond(),
          (long) registry.get("hotshot.tls.certificate.expiry").gauge().value());
    }
  }

  @Test
  @Tag("slow")
  void plainHttpIsToldToUseTls() throws Exception {
    try (ApiFixture api = start();
        RawClient client = new RawClient(api.port())) {
      client.send("GET /readyz HTTP/1.1\r\nHost: localhost\r\n\r\n");
      String answer = client.rest();
      assertTrue(answer.startsWith("HTTP/1.1 400 "), answer);
      assertTrue(answer.contains("use https://"), answer);
      assertEquals("EC", served(api, first));
    }
  }

  /** Each is one connection to the bounds, and none is taken for one that never asks. */
  @Test
  @Tag("slow")
  void connectionsOverTlsAreCountedOnce() throws Exception {
    try (ApiFixture api = start()) {
      List<SSLSocket> sockets = new ArrayList<>();
      try {
        for (int i = 0; i < 140; i++) {
          SSLSocket socket =
              (SSLSocket) first.trusted().getSocketFactory().createSocket("127.0.0.1", api.port());
          sockets.add(socket);
          ask(socket);
        }
        ask(sockets.getFirst());
      } finally {
        for (SSLSocket socket : sockets) {
          socket.close();
        }
      }
    }
  }

  private static void ask(SSLSocket socket) throws IOException {
    socket.setSoTimeout(20_000);
    socket
        .getOutputStream()
        .write(
            "GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    InputStream in = socket.getInputStream();
    StringBuilder answer = new StringBuilder();
    while (answer.indexOf("alive\"}") < 0) {
      int next = in.read();
      assertTrue(next >= 0, "closed after: " + answer);
      answer.append((char) next);
    }
    assertTrue(answer.toString().startsWith("HTTP/1.1 200"), answer.toString());
  }

  /** Name in the certificate that a client gets who believes only one. */
  private static String served(ApiFixture api, SampleCertificate trusted) throws Exception {
    var answer =
        HttpClient.newBuilder()
            .sslContext(trusted.trusted())
            .build()
            .send(
                HttpRequest.newBuilder(URI.create("https://localhost:" + api.port() + "/healthz"))
                    .build(),
                BodyHandlers.ofString());
    assertEquals(200, answer.statusCode(), answer.body());
    return answer.sslSession().orElseThrow().getPeerPrincipal().getName().replace("CN=", "");
  }

  private static WebSocket.Listener text(CompletableFuture<String> first) {
    return new WebSocket.Listener() {
      @Override
      public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
        first.complete(data.toString());
        return CompletableFuture.completedStage(null);
      }
    };
  }

  private void assertFault(String certificates, String keys, String... parts) throws Exception {
    write(certificates, keys);
    ProgramException fault = assertThrows(ProgramException.class, this::start);
    for (String part : parts) {
      assertTrue(String.valueOf(fault.getMessage()).contains(part), fault.getMessage());
    }
  }

  private void write(String certificates, String keys) throws IOException {
    Files.writeString(files.certificate(), certificates);
    Files.writeString(files.key(), keys);
  }

  private ApiFixture start() {
    return new ApiFixture(new Access(java.util.Optional.of(files), java.util.Optional.empty()));
  }
}
