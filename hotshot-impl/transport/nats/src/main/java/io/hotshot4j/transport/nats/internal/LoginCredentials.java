package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.support.internal.file.SecretFiles;
import io.hotshot4j.support.internal.text.FailureText;
import io.nats.client.Nats;
import io.nats.client.Options;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The credentials for a server. It has no accessors, so nothing can print them. */
public final class LoginCredentials {
  static final LoginCredentials NONE = new LoginCredentials(_ -> {}, false);

  private static final Pattern SEED = Pattern.compile("(?m)^\\s*(SU[A-Z2-7]{56})\\s*$");
  private static final Pattern JWT =
      Pattern.compile("(?m)^\\s*(ey[\\w-]+\\.[\\w-]+\\.[\\w-]+)\\s*$");

  private final Consumer<Options.Builder> setter;
  private final boolean sendsSecret;

  private LoginCredentials(Consumer<Options.Builder> setter, boolean sendsSecret) {
    this.setter = setter;
    this.sendsSecret = sendsSecret;
  }

  /** Returns a login by password. */
  public static LoginCredentials ofUser(String user, String password) {
    if (user.isEmpty() || password.isEmpty()) {
      throw new IllegalArgumentException("the NATS user and password must not be empty");
    }
    return new LoginCredentials(
        options -> options.userInfo(user.toCharArray(), password.toCharArray()), true);
  }

  /** Returns a login by token. */
  public static LoginCredentials ofToken(String token) {
    if (token.isEmpty()) {
      throw new IllegalArgumentException("the NATS token must not be empty");
    }
    return new LoginCredentials(options -> options.token(token.toCharArray()), true);
  }

  /** Returns a login by a file, which is checked now and read again for each connection. */
  public static LoginCredentials ofFile(Path file) {
    LoginCredentials login = new LoginCredentials(options -> read(file, options), false);
    login.applyTo(new Options.Builder());
    return login;
  }

  private static void read(Path file, Options.Builder options) {
    String text;
    try {
      text = Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "cannot read the NATS credentials file " + file + ": " + FailureText.kind(e) + " error",
          e);
    }
    Matcher seed = SEED.matcher(text);
    if (!seed.find()) {
      throw new IllegalArgumentException(
          file + " holds no NKey seed of a user; give a .creds file or a file with a seed (SU...)");
    }
    try {
      SecretFiles.requirePrivate(file);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "cannot use the NATS credentials file " + file + ": " + e.getMessage(), e);
    }
    Matcher jwt = JWT.matcher(text);
    options.authHandler(
        Nats.staticCredentials(
            jwt.find() ? jwt.group(1).toCharArray() : null, seed.group(1).toCharArray()));
  }

  /** Returns whether the login sends the secret itself. An NKey only signs the server's nonce. */
  boolean sendsSecret() {
    return sendsSecret;
  }

  boolean isGiven() {
    return !equals(NONE);
  }

  void applyTo(Options.Builder options) {
    setter.accept(options);
  }
}
