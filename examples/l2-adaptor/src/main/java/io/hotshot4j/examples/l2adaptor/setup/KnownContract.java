package io.hotshot4j.examples.l2adaptor.setup;

import io.hotshot4j.adaptor.internal.Identity;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.l2adaptor.writer.Deployment;
import io.hotshot4j.program.internal.file.Directories;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.TextFileDecoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares an adaptor with its contract. What the contract records is stored after the first check,
 * so later starts do not depend on L1. Every method throws an {@link IllegalArgumentException} with
 * a message for the operator.
 */
public final class KnownContract {
  private static final Logger LOG = LoggerFactory.getLogger(KnownContract.class);
  private static final String ABSENT = "-";
  private static final int MAX_FILE = 1024;

  /** A server that lags reports no code for a new contract, which the client does not retry. */
  private static final int ATTEMPTS = 3;

  private KnownContract() {}

  /**
   * What an adaptor is configured with.
   *
   * @param genesis the genesis hash of its network
   * @param namespace its namespace
   * @param firstHeight its first height, if it was given one
   */
  public record Expected(Hash genesis, long namespace, Optional<Long> firstHeight) {}

  /**
   * Checks that a contract is the adaptor's, and returns what it records.
   *
   * @param directory the adaptor's storage directory
   * @return empty if there are no providers and nothing is stored
   */
  public static Optional<Identity> check(
      List<? extends Rpc> providers,
      EthereumAddress address,
      Optional<Path> directory,
      Expected expected) {
    Optional<Path> file = directory.map(path -> path.resolve("contract"));
    Optional<Identity> stored =
        file.filter(Files::exists)
            .map(KnownContract::load)
            .filter(it -> it.address().equals(address));
    if (stored.isPresent()) {
      Map<Identity, Rpc> answers = ask(providers, address, new ArrayList<>());
      if (!answers.isEmpty() && !answers.containsKey(stored.get())) {
        throw new IllegalArgumentException(
            ("the contract at %s is not the one recorded in %s: check --l1-provider or, if the"
                    + " rollup was deployed again, use a new --storage directory and rollup node")
                .formatted(address, file.orElseThrow()));
      }
      require(stored.get(), expected);
      return stored;
    }
    if (providers.isEmpty()) {
      LOG.info(
          "without --l1-provider the contract is not checked; assuming that its first height is {}",
          expected.firstHeight().orElse(1L));
      return Optional.empty();
    }
    Identity facts = read(providers, address);
    require(facts, expected);
    file.ifPresent(path -> Directories.storeLine(path, line(facts)));
    return Optional.of(facts);
  }

  /** Reads a contract. At least one provider must answer, and all that do must agree. */
  public static Identity read(List<? extends Rpc> providers, EthereumAddress address) {
    List<String> problems = new ArrayList<>();
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      problems.clear();
      Map<Identity, Rpc> answers = ask(providers, address, problems);
      if (answers.size() > 1) {
        throw new IllegalArgumentException(
            "%s describe different contracts at %s: remove the wrong one from --l1-provider"
                .formatted(answers.values().stream().map(Rpc::server).toList(), address));
      }
      if (answers.size() == 1) {
        return answers.keySet().iterator().next();
      }
    }
    throw new IllegalArgumentException(
        "cannot read the rollup contract (%s). Check --l1-provider, and try again"
            .formatted(String.join("; ", problems)));
  }

  private static Map<Identity, Rpc> ask(
      List<? extends Rpc> providers, EthereumAddress address, List<String> problems) {
    Map<Identity, Rpc> answers = new LinkedHashMap<>();
    for (Rpc provider : providers) {
      try {
        answers.putIfAbsent(Deployment.identify(provider, address), provider);
      } catch (IOException e) {
        boolean unreachable =
            e instanceof RpcException rpc && rpc.kind() == RpcException.Kind.UNREACHABLE;
        problems.add(unreachable ? "cannot connect to " + provider : FailureText.text(e));
      }
    }
    return answers;
  }

  /** Checks that a contract belongs to this network, as far as it records that. */
  public static void requireNetwork(Identity facts, Hash genesis) {
    if (!facts.genesis().orElse(genesis).equals(genesis)) {
      throw new IllegalArgumentException(
          ("the contract %s belongs to the HotShot network %s, not to %s: correct"
                  + " --rollup-address, or use that network's --genesis and --sequencer-url")
              .formatted(facts.address(), facts.genesis().orElseThrow(), genesis));
    }
  }

  private static void require(Identity facts, Expected expected) {
    requireNetwork(facts, expected.genesis());
    if (facts.namespace() != expected.namespace()) {
      throw new IllegalArgumentException(
          ("the contract %s is for namespace %2$s, but this adaptor uses %3$s (--namespace, or else"
                  + " the rollup node's chain id): correct --rollup-address, start the rollup node"
                  + " with --chain-id %2$s, or set --namespace %2$s")
              .formatted(
                  facts.address(),
                  Long.toUnsignedString(facts.namespace()),
                  Long.toUnsignedString(expected.namespace())));
    }
    if (expected.firstHeight().orElse(facts.start()) != facts.start()) {
      throw new IllegalArgumentException(
          "--first-height is %d, but the rollup of contract %s begins at %d: omit --first-height"
              .formatted(expected.firstHeight().orElseThrow(), facts.address(), facts.start()));
    }
  }

  /** The file is one line: address, namespace, genesis hash, first height. */
  private static Identity load(Path file) {
    try {
      String[] fields = TextFileDecoder.read(file, MAX_FILE).strip().split(" ", -1);
      if (fields.length != 4) {
        throw new IllegalArgumentException("it has " + fields.length + " fields instead of 4");
      }
      return new Identity(
          EthereumAddress.parse(fields[0]),
          Long.parseUnsignedLong(fields[1]),
          optional(fields[2], Hash::parse),
          optional(fields[3], Long::parseLong));
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read " + file + ": " + e.getMessage(), e);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "cannot read " + file + ": " + e.getMessage() + "; delete it to ask L1 again", e);
    }
  }

  private static <T> Optional<T> optional(String field, Function<String, T> parser) {
    return field.equals(ABSENT) ? Optional.empty() : Optional.of(parser.apply(field));
  }

  private static String line(Identity facts) {
    return String.join(
        " ",
        facts.address().toString(),
        Long.toUnsignedString(facts.namespace()),
        facts.genesis().map(Hash::toString).orElse(ABSENT),
        facts.firstHeight().map(String::valueOf).orElse(ABSENT));
  }
}
