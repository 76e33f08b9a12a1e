package io.hotshot4j.transport.nats;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.transport.nats.internal.CaFileSslContextFactory;
import io.hotshot4j.transport.nats.internal.ClusterAccessSettings;
import io.hotshot4j.transport.nats.internal.LoginCredentials;
import io.hotshot4j.transport.nats.internal.ServerUrl;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;

/**
 * The immutable settings of a {@link NatsTransport}. Passwords and tokens, including those inside a
 * URL, never appear in {@link #toString}, log lines or exceptions.
 */
public final class NatsOptions {
  /** The first token of every subject, unless {@link #withSubjectPrefix} sets another. */
  public static final String DEFAULT_SUBJECT_PREFIX = "hotshot";

  private final Genesis genesis;
  private final CryptoSuite crypto;
  private final ClusterAccessSettings access;
  private final String subjectPrefix;
  private final Predicate<PublicKey> observers;

  private NatsOptions(
      Genesis genesis,
      CryptoSuite crypto,
      ClusterAccessSettings access,
      String subjectPrefix,
      Predicate<PublicKey> observers) {
    this.observers = observers;
    this.genesis = genesis;
    this.crypto = crypto;
    this.access = access;
    this.subjectPrefix = subjectPrefix;
  }

  /**
   * Returns the default settings.
   *
   * @param genesis the network, which names the first committee
   * @param crypto the node's key, which signs once when the transport opens
   * @param serverUrls servers of one cluster, each {@code nats://HOST[:PORT]} or {@code
   *     tls://HOST[:PORT]}, optionally with {@code USER:PASSWORD@} or {@code TOKEN@} before the
   *     host. The default port is 4222. One {@code tls://} URL requires TLS from every server.
   * @throws IllegalArgumentException if there is no URL, or one is malformed
   */
  public static NatsOptions of(Genesis genesis, CryptoSuite crypto, List<String> serverUrls) {
    return new NatsOptions(
        genesis, crypto, ClusterAccessSettings.of(serverUrls), DEFAULT_SUBJECT_PREFIX, _ -> false);
  }

  /**
   * Returns a copy that logs in with a {@code .creds} file, which holds a user JWT and its NKey
   * seed, or with a file that holds only a seed. The file is read again for each connection. This
   * replaces any other login.
   *
   * @throws IllegalArgumentException if the file cannot be read or holds no seed
   */
  public NatsOptions withCredentialsFile(Path file) {
    return with(access.with(LoginCredentials.ofFile(file)));
  }

  /**
   * Returns a copy that logs in with a password. This replaces any other login.
   *
   * @throws IllegalArgumentException if the user or the password is empty
   */
  public NatsOptions withUser(String user, String password) {
    return with(access.with(LoginCredentials.ofUser(user, password)));
  }

  /**
   * Returns a copy that logs in with a token. This replaces any other login.
   *
   * @throws IllegalArgumentException if the token is empty
   */
  public NatsOptions withToken(String token) {
    return with(access.with(LoginCredentials.ofToken(token)));
  }

  /**
   * Returns a copy that also sends a password or token to other machines without TLS, where anyone
   * on the path can read it. Otherwise the transport refuses to open in that case.
   */
  public NatsOptions withPlainTextLogin() {
    return with(new ClusterAccessSettings(access.servers(), access.context(), true));
  }

  /**
   * Returns a copy that requires TLS and uses this context, which may hold a client certificate.
   * The server's certificate must also name the host that was dialed.
   */
  public NatsOptions withSslContext(SSLContext context) {
    return with(access.with(context));
  }

  /**
   * Returns a copy that requires TLS and trusts only the certificates in a PEM file.
   *
   * @throws IllegalArgumentException if the file cannot be read or holds no certificate
   */
  public NatsOptions withCaFile(Path file) {
    return withSslContext(CaFileSslContextFactory.trusting(file));
  }

  /**
   * Returns a copy whose subjects start with this prefix, which must be the same on all nodes.
   * Networks may share a prefix, because the genesis hash follows it.
   *
   * @param prefix at most 64 characters: tokens from {@code A-Z a-z 0-9 _ -}, separated by dots
   * @throws IllegalArgumentException for any other prefix
   */
  public NatsOptions withSubjectPrefix(String prefix) {
    if (prefix.length() > 64 || !prefix.matches("[\\w-]+(\\.[\\w-]+)*")) {
      throw new IllegalArgumentException(
          "a subject prefix must have 1 to 64 characters, as tokens from A-Z a-z 0-9 _ -"
              + " separated by dots, not '"
              + prefix
              + "'");
    }
    return new NatsOptions(genesis, crypto, access, prefix, observers);
  }

  /**
   * Returns a copy that admits the keys that the predicate accepts, as observers. By default, a
   * member ignores every key that is not a current, upcoming or leaving member's. The servers'
   * credentials decide who can read. The transport keeps asking, on any thread, so a concurrent set
   * can change while it runs. The predicate must not block.
   */
  public NatsOptions withObservers(Predicate<PublicKey> listed) {
    return new NatsOptions(genesis, crypto, access, subjectPrefix, listed);
  }

  private NatsOptions with(ClusterAccessSettings other) {
    return new NatsOptions(genesis, crypto, other, subjectPrefix, observers);
  }

  /** Returns the URLs of the servers, without credentials. */
  public List<String> serverUrls() {
    return access.servers().stream().map(ServerUrl::toString).toList();
  }

  /** Returns the prefix of all subjects. */
  public String subjectPrefix() {
    return subjectPrefix;
  }

  Predicate<PublicKey> observers() {
    return observers;
  }

  Genesis genesis() {
    return genesis;
  }

  CryptoSuite crypto() {
    return crypto;
  }

  ClusterAccessSettings access() {
    return access;
  }

  @Override
  public String toString() {
    return "NATS servers " + serverUrls() + ", subject prefix " + subjectPrefix;
  }
}
