package io.hotshot4j.examples.sequencer.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.client.ClientException;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.http.Access;
import io.hotshot4j.query.SampleChain;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubmitTokensTest {
  private static final String ALPHA = "a".repeat(32);
  private static final String BETA = "B3t4-._~+/".repeat(3) + "==";
  private static final String BODY = "{\"namespace\": 1, \"payload\": \"aGVsbG8=\"}";

  @TempDir Path directory;
  private Path file;

  @BeforeEach
  void place() throws IOException {
    file = directory.resolve("tokens");
    Files.writeString(
        file, "\ufeff# rollups\r\n\r\nalpha " + ALPHA + "\r\n  beta\t " + BETA + " \r\n");
  }

  @Test
  void aStalledTokenFileDelaysNoRequest() throws Exception {
    try (ApiFixture api = start()) {
      StalledFile stalled = new StalledFile(api, file);
      try (stalled) {
        assertEquals(
            200, submit(api, "/v0/submit/submit", Optional.of("Bearer " + ALPHA)).statusCode());
      }
    }
  }

  @Test
  void onlyWhoHasATokenSubmitsAndEverybodyReads() throws Exception {
    try (ApiFixture api = start()) {
      for (String route :
          List.of(
              "/v0/submit/submit", "/api/submit", "/submit/submit", "/espresso/v1/submit/submit")) {
        HttpResponse<byte[]> without = submit(api, route, Optional.empty());
        assertTrue(api.error(401, "unauthorized", without).contains("'Authorization: Bearer"));
        assertEquals("Bearer realm=\"submit\"", challenge(without));
        for (String wrong :
            List.of("Bearer " + ALPHA + "a", "Basic " + ALPHA, ALPHA, "Bearer", "Bearer alpha")) {
          HttpResponse<byte[]> refused = submit(api, route, Optional.of(wrong));
          String message = api.error(401, "unauthorized", refused);
          assertFalse(message.contains("aaaa"), message);
          assertEquals("Bearer realm=\"submit\", error=\"invalid_token\"", challenge(refused));
        }
        assertEquals(List.of(), api.node.submitted);
        assertEquals(200, submit(api, route, Optional.of("Bearer " + ALPHA)).statusCode());
        assertEquals(200, submit(api, route, Optional.of("bearer " + BETA)).statusCode());
        assertEquals(List.of("alpha", "beta"), api.node.submitters);
        api.node.reset();
      }
      api.error(401, "unauthorized", submit(api, "/v0/submit/wait", Optional.empty()));
      String two = "[" + BODY + "," + BODY + "]";
      api.error(401, "unauthorized", api.post("/v0/submit/batch", two));
      api.send(
          api.request("/v0/submit/batch")
              .header("Authorization", "Bearer " + ALPHA)
              .POST(BodyPublishers.ofString(two)));
      assertEquals(List.of("alpha", "alpha"), api.node.submitters);
      api.get("/v0/config/genesis");
    }
  }

  @Test
  void aTokenIsRotatedByListingItsNameTwice() throws Exception {
    try (ApiFixture api = start()) {
      Files.writeString(file, "alpha " + ALPHA + "\nalpha " + "c".repeat(16));
      api.lookAtFiles();
      assertEquals(200, status(api, ALPHA));
      assertEquals(200, status(api, "c".repeat(16)));
      assertEquals(List.of("alpha", "alpha"), api.node.submitters);
      assertEquals(401, status(api, BETA));
    }
  }

  @ParameterizedTest
  @CsvSource({"'', 401", "# nobody, 401", "invalid, 401", "'invalid\nbeta BETA', 200"})
  void aRemovedTokenIsRevokedWhateverElseTheFileContains(String text, int beta) throws Exception {
    try (ApiFixture api = start()) {
      Files.writeString(file, text.replace("BETA", BETA));
      api.lookAtFiles();
      assertEquals(401, status(api, ALPHA));
      assertEquals(beta, status(api, BETA));
    }
  }

  @Test
  void nobodySubmitsWhileTheFileIsMissing() throws Exception {
    try (ApiFixture api = start()) {
      Path away = Files.move(file, directory.resolve("away"));
      api.lookAtFiles();
      assertEquals(401, status(api, ALPHA));
      Files.move(away, file);
      api.lookAtFiles();
      assertEquals(200, status(api, ALPHA));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "alpha | line 2: expected a name",
        "alpha s3cr3ts3cr3ts3cr3t more | line 2: expected a name",
        "alpha s3cr3t | the token of alpha must be 16 to 256",
        "alpha s3cr3ts3cr3ts3cr3t\u00fc | the token of alpha must be 16 to 256",
        "alpha s3cr3tffffffffffff | line 2: alpha has the same token as first",
      })
  void faultsOfTheFileAreNamedWithoutAToken(String line, String fault) throws IOException {
    Files.writeString(file, "first s3cr3tffffffffffff\n" + line);
    ProgramException refusal = assertThrows(ProgramException.class, this::start);
    String message = String.valueOf(refusal.getMessage());
    assertTrue(message.contains(file.toString()) && message.contains(fault), message);
    assertFalse(message.contains("s3cr3t"), message);
  }

  @Test
  void aNodeStartsWithoutTokensAndLetsNobodySubmit() throws Exception {
    Files.writeString(file, "# nobody yet\n");
    try (ApiFixture api = start()) {
      assertEquals(401, status(api, ALPHA));
    }
  }

  @Test
  void theClientSendsAToken() {
    try (ApiFixture api = start()) {
      List<URI> nodes = List.of(URI.create("http://127.0.0.1:" + api.port()));
      try (HotShotClient anybody = HotShotClient.connect(SampleChain.GENESIS.hash(), nodes)) {
        Bytes payload = Bytes.ofUtf8("x");
        ClientException refusal =
            assertThrows(ClientException.class, () -> anybody.submit(7, payload));
        assertTrue(refusal.toString().contains("401 unauthorized"), refusal.toString());
        anybody.withToken(BETA).withListener((_, _) -> {}).submit(7, payload);
        assertEquals(List.of("beta"), api.node.submitters);
        assertThrows(IllegalArgumentException.class, () -> anybody.withToken("a b"));
      }
    }
  }

  private ApiFixture start() {
    return new ApiFixture(new Access(Optional.empty(), Optional.of(file)));
  }

  private static int status(ApiFixture api, String token) throws Exception {
    return submit(api, "/v0/submit/submit", Optional.of("Bearer " + token)).statusCode();
  }

  private static String challenge(HttpResponse<?> response) {
    return response.headers().firstValue("WWW-Authenticate").orElse("");
  }

  private static HttpResponse<byte[]> submit(
      ApiFixture api, String route, Optional<String> authorization) throws Exception {
    HttpRequest.Builder request = api.request(route).POST(BodyPublishers.ofString(BODY));
    authorization.ifPresent(value -> request.header("Authorization", value));
    return api.send(request);
  }
}
