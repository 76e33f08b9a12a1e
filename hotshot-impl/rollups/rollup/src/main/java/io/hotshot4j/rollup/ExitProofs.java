package io.hotshot4j.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The place of the static files that prove the balances and withdrawals of a halted rollup. A
 * {@link BridgeExit} checks them against the bridge, so false files can hide ether, but not lose
 * it. Immutable.
 */
public final class ExitProofs {
  /** The most unpaid withdrawals that are read, since anyone can withdraw dust to an address. */
  private static final int MAX_CLAIMS = 100;

  private static final int MAX_FILE_BYTES = 16 << 20;
  private static final int NOT_FOUND = 404;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Reads a file by its path below the directory; empty if it does not exist. */
  @FunctionalInterface
  private interface Directory {
    Optional<byte[]> read(String path) throws IOException;
  }

  /**
   * What the files say about an address. Nothing in it is verified.
   *
   * @param proof the encoded {@code StateProof} of its balance, if it has one
   */
  record Listing(
      long chainId,
      EthereumAddress bridge,
      long height,
      Hash anchor,
      Optional<Bytes> proof,
      Page first) {}

  /** The withdrawals in one of an address's files, and whether another file follows. */
  record Page(List<Claim> claims, boolean hasMore) {}

  /** Verifies a claim, and returns whether it is unpaid. */
  @FunctionalInterface
  interface ClaimCheck {
    boolean isUnpaid(Claim claim) throws IOException, DecodeException;
  }

  private final String name;
  private final Optional<Directory> directory;

  private ExitProofs(String name, Optional<Directory> directory) {
    this.name = name;
    this.directory = directory;
  }

  /**
   * Returns the files that a web server has below a URL, without a request.
   *
   * @param directory the URL to which {@code /index.json} is appended
   * @throws IllegalArgumentException unless it is an HTTP or HTTPS URL without a user or a query
   */
  public static ExitProofs at(URI directory) {
    if (!Http.hasHost(directory) || !directory.toString().matches("(?i)https?://[^?#@]+")) {
      throw new IllegalArgumentException(
          "give the directory of the proofs as an http:// or https:// URL, without a user or a query");
    }
    return new ExitProofs(
        Http.origin(directory).toString(), Optional.of(path -> download(directory, path)));
  }

  /** Returns the files in a directory of this machine, without reading them. */
  public static ExitProofs in(Path directory) {
    return new ExitProofs(directory.toString(), Optional.of(path -> load(directory.resolve(path))));
  }

  /** Returns no files. Only deposits that the chain has not received can be recovered then. */
  public static ExitProofs none() {
    return new ExitProofs("no files", Optional.empty());
  }

  private static Optional<byte[]> download(URI directory, String path) throws IOException {
    try (Http http = new Http("hotshot-exit-http", MAX_FILE_BYTES)) {
      Http.Response response = http.send(Http.request(directory, "/" + path), TIMEOUT);
      if (response.status() != Http.OK && response.status() != NOT_FOUND) {
        throw new IOException("HTTP status " + response.status());
      }
      return Optional.of(response.body()).filter(_ -> response.status() == Http.OK);
    }
  }

  private static Optional<byte[]> load(Path file) throws IOException {
    try {
      if (Files.size(file) > MAX_FILE_BYTES) {
        throw new IOException("it has more than 16 MiB");
      }
      return Optional.of(Files.readAllBytes(file));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }

  /** Reads the index and the first file of an address; empty for {@link #none}. */
  Optional<Listing> read(EthereumAddress owner) throws IOException {
    if (directory.isEmpty()) {
      return Optional.empty();
    }
    String path = "index.json";
    try {
      Json index =
          parse(path).orElseThrow(() -> new IOException("it does not exist; check the directory"));
      long chainId = index.field("chainId").integer();
      var bridge = new EthereumAddress(index.field("bridge").bytes(EthereumAddress.LENGTH));
      long height = index.field("height").integer();
      Hash anchor = index.field("anchor").hash();
      path = ExitProofFiles.nameOf(owner.bytes(), 0);
      Optional<Json> account = parse(path);
      Optional<Bytes> proof = Optional.empty();
      Page first = new Page(List.of(), false);
      if (account.isPresent()) {
        first = page(account.get(), anchor);
        Json encoded = account.get().field("proof");
        proof = encoded.isNull() ? proof : Optional.of(encoded.bytes());
      }
      return Optional.of(new Listing(chainId, bridge, height, anchor, proof, first));
    } catch (IOException | DecodeException | IllegalArgumentException e) {
      throw unreadable(path, e);
    }
  }

  /** Returns an address's largest unpaid withdrawals, and reads only the files that this takes. */
  List<Claim> largestUnpaid(EthereumAddress owner, Listing listing, ClaimCheck check)
      throws IOException, DecodeException {
    List<Claim> unpaid = new ArrayList<>();
    Set<Long> seen = new HashSet<>();
    Page page = listing.first();
    for (long next = 1; ; next++) {
      int known = seen.size();
      for (Claim each : page.claims()) {
        if (unpaid.size() < MAX_CLAIMS
            && seen.add(each.withdrawal().index())
            && check.isUnpaid(each)) {
          unpaid.add(each);
        }
      }
      if (!page.hasMore() || unpaid.size() == MAX_CLAIMS) {
        unpaid.sort(Comparator.comparing(Claim::withdrawal, LargestFirst.ORDER));
        return unpaid;
      }
      if (seen.size() == known) {
        throw new DecodeException("a file has no new withdrawal");
      }
      page = readPage(ExitProofFiles.nameOf(owner.bytes(), next), listing.anchor());
    }
  }

  private Page readPage(String path, Hash anchor) throws IOException {
    try {
      return page(
          parse(path).orElseThrow(() -> new IOException("it is missing; use another copy")),
          anchor);
    } catch (IOException | DecodeException | IllegalArgumentException e) {
      throw unreadable(path, e);
    }
  }

  private static Page page(Json file, Hash anchor) throws JsonException, DecodeException {
    if (!file.field("anchor").hash().equals(anchor)) {
      throw new JsonException("it is for another anchor than index.json");
    }
    List<Claim> claims = new ArrayList<>();
    for (Json each : file.field("withdrawals").items()) {
      claims.add(claim(each));
    }

    return new Page(claims, file.field("more").isTrue());
  }

  private IOException unreadable(String path, Exception why) {
    return new IOException(
        "cannot read %s of the proofs at %s: %s".formatted(path, name, FailureText.text(why)), why);
  }

  private Optional<Json> parse(String path) throws IOException {
    Optional<byte[]> content = directory.orElseThrow().read(path);
    return content.isEmpty() ? Optional.empty() : Optional.of(Json.parse("it", content.get()));
  }

  private static Claim claim(Json entry) throws JsonException, DecodeException {
    CanonicalReader encoded = new CanonicalReader(entry.field("withdrawal").bytes());
    Withdrawal withdrawal = Withdrawal.read(encoded);
    encoded.end();
    List<Hash> path = new ArrayList<>();
    for (var hashes = new CanonicalReader(entry.field("path").bytes()); hashes.remaining() > 0; ) {
      path.add(hashes.hash());
    }
    return new Claim(withdrawal, entry.field("count").integer(), path);
  }

  /** Returns the directory, or the scheme, host and port of its URL. */
  @Override
  public String toString() {
    return name;
  }
}
