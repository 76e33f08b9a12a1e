package io.hotshot4j.transport.nats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Genesis;
import io.nats.client.NKey;
import io.nats.client.support.JwtUtils;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Credentials, permissions and TLS, against real servers. */
@Tag("slow")
class AccessTest {
  @RegisterExtension final Nodes nodes = new Nodes();
  @TempDir Path directory;

  private void refused(NatsOptions options, String reason) {
    String message = nodes.start(2, options).refusal();
    assertTrue(message.contains(reason) && !message.contains("secret"), message);
  }

  private void exchange(NatsOptions first, NatsOptions second) {
    Nodes.Node a = nodes.start(0, first);
    Nodes.Node b = nodes.start(1, second);
    Nodes.meet(a, b);
    a.reaches(b, 100_000);
    assertEquals(Optional.empty(), a.problem);
    nodes.close();
  }

  @Test
  void aTokenMayHaveAnyCharactersAndIsNeverShown() {
    List<String> logged = new CopyOnWriteArrayList<>();
    Handler handler =
        new Handler() {
          @Override
          public void publish(LogRecord record) {
            logged.add(record.getMessage());
          }

          @Override
          public void flush() {}

          @Override
          public void close() {}
        };
    Logger.getLogger("").addHandler(handler);
    try (NatsServer server = NatsServer.start("authorization { token: 'a\"+@secret' }")) {
      String address = "@127.0.0.1:" + server.port;
      refused(Nodes.options(2, server.url()), "check the credentials");
      refused(Nodes.options(2, "nats://secret" + address), "Authorization Violation");
      refused(Nodes.options(2, "tls://secret" + address), "does not offer TLS");
      exchange(
          Nodes.options(0, server.url()).withToken("a\"+@secret"),
          Nodes.options(1, "nats://a%22+%40secret" + address));
    } finally {
      Logger.getLogger("").removeHandler(handler);
    }
    assertEquals(List.of(), logged);
  }

  @Test
  void aSeedFileLogsIn() throws Exception {
    NKey user = NKey.createUser(null);
    Path good = Files.writeString(directory.resolve("good"), new String(user.getSeed()) + "\r\n");
    Path other =
        Files.writeString(directory.resolve("other"), new String(NKey.createUser(null).getSeed()));
    try (NatsServer server =
        NatsServer.start("authorization { users: [{nkey: " + id(user) + "}] }")) {
      refused(Nodes.options(2, server.url()).withCredentialsFile(other), "check the credentials");
      exchange(
          Nodes.options(0, server.url()).withCredentialsFile(good),
          Nodes.options(1, server.url()).withCredentialsFile(good));
    }
  }

  @Test
  void aCredsFileLogsInAndItsPayloadLimitIsKept() throws Exception {
    NKey operator = NKey.createOperator(null);
    NKey account = NKey.createAccount(null);
    NKey user = NKey.createUser(null);
    String limits = "\"subs\":-1,\"data\":-1,\"payload\":8192";
    String userJwt = jwt(account, user, "user", limits);
    Path file =
        Files.writeString(
            directory.resolve("user.creds"),
            JwtUtils.NATS_USER_JWT_FORMAT.formatted(userJwt, new String(user.getSeed())));
    try (NatsServer server =
        NatsServer.start(
            "operator: \"%s\"\nresolver: MEMORY\nresolver_preload { %s: \"%s\" }"
                .formatted(
                    jwt(operator, operator, "operator", "\"tags\":[]"),
                    id(account),
                    jwt(
                        operator,
                        account,
                        "account",
                        "\"limits\":{\"conn\":-1," + limits + "}")))) {
      exchange(
          Nodes.options(0, server.url()).withCredentialsFile(file),
          Nodes.options(1, server.url()).withCredentialsFile(file));
      assertFalse(server.log().contains("maximum payload"), server.log());
    }
  }

  private static String id(NKey key) throws Exception {
    return new String(key.getPublicKey());
  }

  private static String jwt(NKey issuer, NKey subject, String type, String claims)
      throws Exception {
    String json = "{\"type\":\"" + type + "\",\"version\":2," + claims + "}";
    return JwtUtils.issueJWT(issuer, id(subject), type, null, 1, id(issuer), () -> json);
  }

  @Test
  void theGuidesConfigurationRequiresTlsAndKeepsObserversFromMembersSubjects() throws Exception {
    Path ca = certificate("server");
    String configuration =
        "MEMBER_PASSWORD: \"m-secret\"\nOBSERVER_PASSWORD: \"o-secret\"\n"
            + Guide.block("network/networking.md", "conf")
                .replace("/etc/nats", directory.toString());
    try (NatsServer server = NatsServer.start(configuration)) {
      String url = "tls://localhost:" + server.port;
      NatsOptions member = Nodes.options(2, url).withUser("member", "m-secret");
      refused(Nodes.options(2, server.url()), "requires TLS");
      refused(member, "certificate is not accepted");
      refused(Nodes.options(2, server.url()).withCaFile(ca), "certificate is not accepted");
      refused(member.withCaFile(ca).withUser("member", "secret"), "check the credentials");
      refused(member.withCaFile(ca).withSubjectPrefix("other"), "denies access");

      Nodes.Node a =
          nodes.start(
              0,
              options(Nodes.genesis(0, 1, 2), Nodes.crypto(0), List.of(url), "m-secret", ca)
                  .withObservers(_ -> true));
      String observer = "tls://observer:o-secret@localhost:" + server.port;
      Nodes.Node watching = nodes.start(7, Nodes.options(7, observer).withCaFile(ca));
      Nodes.Node misplaced = nodes.start(1, Nodes.options(1, observer).withCaFile(ca));
      Nodes.meet(a, watching);
      a.reaches(watching, 2_000_000);
      watching.reaches(a, 10);
      Nodes.await("a report", () -> misplaced.problem.orElse("").contains("denies access"));
      assertEquals(Set.of(Nodes.peer(7)), a.present);
      nodes.close();
    }
  }

  private static NatsOptions options(
      Genesis genesis, CryptoSuite crypto, List<String> urls, String password, Path caFile) {
    // snippet:options
    NatsOptions options =
        NatsOptions.of(genesis, crypto, urls).withUser("member", password).withCaFile(caFile);
    // end:options
    return options;
  }

  @Test
  void anSslContextPresentsAClientCertificate() throws Exception {
    Path pem = certificate("server");
    openssl("pkcs12 -export -in server.pem -inkey server.key -out client.p12 -passout pass:pw");
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(directory.resolve("client.p12"))) {
      store.load(in, "pw".toCharArray());
    }
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, "pw".toCharArray());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    try (NatsServer server =
        NatsServer.start(
            "tls { cert_file: '%s', key_file: '%s', ca_file: '%s', verify: true, timeout: 10 }"
                .formatted(pem, directory.resolve("server.key"), pem))) {
      String url = "nats://localhost:" + server.port;
      exchange(
          Nodes.options(0, url).withSslContext(context),
          Nodes.options(1, url).withSslContext(context));
      Nodes.Node without = nodes.start(2, Nodes.options(2, url).withCaFile(pem));
      Nodes.await("a report", () -> without.problem.orElse("").contains("client certificate"));
      assertFalse(without.started.isDone() && !without.started.isCompletedExceptionally());
      nodes.close();
    }
  }

  /** Makes a self-signed certificate for the name localhost, and not for its address. */
  private Path certificate(String name) throws Exception {
    openssl(
        "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=test"
            + " -addext subjectAltName=DNS:localhost -keyout %s.key -out %s.pem"
                .formatted(name, name));
    return directory.resolve(name + ".pem");
  }

  private void openssl(String arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of(NatsServer.tool("openssl")));
    command.addAll(List.of(arguments.split(" ")));
    Process process =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
  }
}
