package io.hotshot4j.program.internal.http;

import com.google.common.hash.Hashing;
import io.hotshot4j.program.internal.ProgramException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tokens that authorize submissions. Their file has one {@code name token} on each line, and
 * may change at any time. A token is valid only while it is in a valid line of that file. A name
 * may have several tokens, so that they can be rotated. Only the tokens' hashes are kept, and no
 * message contains a token.
 *
 * <p>Threads: any.
 */
public final class SubmitTokens implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SubmitTokens.class);
  private static final Pattern LINE = Pattern.compile("(\\S{1,64})\\s+(\\S+)");

  /** A valid token: characters that a header can carry, and too many of them to guess. */
  private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~+/-]{16,256}={0,2}");

  private static final Pattern HEADER = Pattern.compile("(?i:bearer) +(\\S+) *");

  private record Submitter(String name, byte[] hash) {}

  private final WatchedFiles files;
  private volatile List<Submitter> submitters = List.of();

  /**
   * Loads the tokens from a file, and reloads them whenever it changes.
   *
   * @throws ProgramException if the file is unreadable or has an invalid line
   */
  SubmitTokens(Path file) {
    files = new WatchedFiles(List.of(file), new Loader(file));
  }

  /**
   * Parses the token file. An invalid line prevents startup, but is skipped on a reload, so that it
   * cannot block the revocation of another token.
   */
  private final class Loader implements WatchedFiles.Use {
    private final Path file;
    private boolean started;

    Loader(Path file) {
      this.file = file;
    }

    @Override
    public void take(List<String> contents) {
      List<Submitter> read = new ArrayList<>();
      List<String> faults = new ArrayList<>();
      List<String> lines = contents.getFirst().lines().toList();
      for (int i = 0; i < lines.size(); i++) {
        String line = lines.get(i).replace('\u00a0', ' ').strip();
        try {
          if (!line.isEmpty() && !line.startsWith("#")) {
            add(read, line, file + " line " + (i + 1) + ": ");
          }
        } catch (IllegalArgumentException e) {
          faults.add(String.valueOf(e.getMessage()));
        }
      }
      if (!faults.isEmpty() && !started) {
        throw new IllegalArgumentException(faults.getFirst());
      }
      started = true;
      submitters = List.copyOf(read);
      if (!faults.isEmpty()) {
        LOG.warn(
            "ignoring {} invalid lines of the token file: {}. Their tokens are not accepted"
                + " until you fix the lines",
            faults.size(),
            faults.getFirst());
      }
      if (read.isEmpty()) {
        LOG.warn("{} contains no tokens, so nobody can submit; add lines of 'NAME TOKEN'", file);
      }
    }

    @Override
    public List<Path> secrets() {
      return List.of(file);
    }

    @Override
    public String onUnusable() {
      submitters = List.of();
      return "nobody can submit until it is readable";
    }
  }

  private static void add(List<Submitter> known, String line, String place) {
    Matcher said = LINE.matcher(line);
    if (!said.matches()) {
      throw new IllegalArgumentException(
          place + "expected a name of up to 64 characters, a space and a token");
    }
    String name = said.group(1);
    if (!TOKEN.matcher(said.group(2)).matches()) {
      throw new IllegalArgumentException(
          place
              + "the token of "
              + name
              + " must be 16 to 256 letters, digits or -._~+/ (try 'openssl rand -hex 32')");
    }
    Submitter next = new Submitter(name, hash(said.group(2)));
    for (Submitter other : known) {
      if (!other.name().equals(name) && MessageDigest.isEqual(other.hash(), next.hash())) {
        throw new IllegalArgumentException(place + name + " has the same token as " + other.name());
      }
    }
    known.add(next);
  }

  /**
   * Returns the name that the token file gives for a request's bearer token, or empty if the
   * request has no valid token.
   *
   * @param authorization the value of the Authorization header
   */
  public Optional<String> submitter(@Nullable String authorization) {
    Matcher said = HEADER.matcher(authorization == null ? "" : authorization);
    if (!said.matches()) {
      return Optional.empty();
    }
    byte[] hash = hash(said.group(1));
    Optional<String> found = Optional.empty();
    // Compare all tokens, so that the timing does not reveal which one matched.
    for (Submitter submitter : submitters) {
      if (MessageDigest.isEqual(submitter.hash(), hash)) {
        found = Optional.of(submitter.name());
      }
    }
    return found;
  }

  /**
   * Returns the name that the token file gives for a request's bearer token, or throws an {@link
   * ApiError} with the status 401 if the request has no valid token.
   */
  public String require(Exchange exchange) {
    @Nullable String said = exchange.header("Authorization");
    return submitter(said)
        .orElseThrow(() -> {
          String fault = said == null ? "" : ", error=\"invalid_token\"";
          exchange.setHeader("WWW-Authenticate", "Bearer realm=\"submit\"" + fault);
          return ApiError.of(
              401,
              "unauthorized",
              said == null
                  ? "this node requires a token; send the header 'Authorization: Bearer TOKEN'"
                  : "the Authorization header has no valid token; expected 'Bearer TOKEN'");
        });
  }

  private static byte[] hash(String token) {
    return Hashing.sha256().hashString(token, StandardCharsets.UTF_8).asBytes();
  }

  /** Reloads the token file now if it has changed. */
  public void look() {
    files.look();
  }

  @Override
  public void close() {
    files.close();
  }
}
