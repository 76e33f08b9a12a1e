package io.hotshot4j.program.internal.recovery;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.chain.ChainTools;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.commands.ChainProgram;
import io.hotshot4j.program.internal.commands.MemberKey;
import io.hotshot4j.program.internal.commands.NodeUrl;
import io.hotshot4j.program.internal.options.Arguments;
import io.hotshot4j.program.internal.text.JsonTrees;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.cfg.EnumFeature;

/**
 * The command {@code recover}, which inspects a node's data directory, asks the network's nodes for
 * their state, and prints the next recovery step.
 */
@Command(
    name = "${bundle:program} recover",
    description =
        "Finds out how to recover a node, and prints the next command and what it would lose."
            + " Changes nothing. The node may be running; if it is not, its chain is verified. Repeat it after each step.")
public final class RecoverProgram extends ChainProgram {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_ANSWER = 1 << 20;
  private static final ObjectMapper JSON =
      JsonTrees.mapper()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .enable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  private final String run;
  private final ExternalState possible;

  @Parameters(index = "0", paramLabel = "DIR", description = "Data directory of the node.")
  private @Nullable Path directory;

  @Parameters(
      index = "1..*",
      paramLabel = "URL",
      description =
          "HTTP APIs of all members and observers, including this node. Their answers are trusted.")
  private List<String> urls = new ArrayList<>();

  @Option(
      names = "--absent",
      paramLabel = "KEY",
      split = ",",
      converter = ToKey.class,
      description =
          "Public keys of members that cannot take part. Any other member that does not answer is waited for.")
  private List<String> absent = new ArrayList<>();

  @Option(
      names = "--copied",
      description =
          "Declare that DIR comes from a disk snapshot or an older copy, which cannot be detected.")
  private boolean isCopy;

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description = "Private key file. [default: key.pem in DIR]")
  private @Nullable Path key;

  @Option(names = "--key-password-file", paramLabel = "FILE", description = MemberKey.PASSWORD_HELP)
  private @Nullable Path passwordFile;

  static final class ToKey implements ITypeConverter<String> {
    @Override
    public String convert(String value) {
      return Converters.parsed(value, Arguments::key).toString();
    }
  }

  /**
   * Creates the {@code recover} command for one kind of node program.
   *
   * @param run the arguments that start a node and precede its data directory, such as {@code
   *     --storage}
   * @param possible the kind of state outside the data directory to assume for a node that reports
   *     none
   */
  public RecoverProgram(Function<Path, ChainTools> tools, String run, ExternalState possible) {
    super(tools);
    this.possible = possible;
    this.run = run;
  }

  @Override
  protected void run() {
    List<URI> nodes = parseUrls();
    Path path = Objects.requireNonNull(directory).toAbsolutePath().normalize();
    NodeHome home = NodeHome.of(path).requireReadable();
    Path keyFile = Objects.requireNonNullElse(key, home.keyFile()).toAbsolutePath().normalize();
    Directory found = Directory.read(home, tools(path), known -> key(home, keyFile, known));
    List<NodeReport> answers = new ArrayList<>();
    List<String> failures = new ArrayList<>();
    try (Http http = new Http("recover", MAX_ANSWER)) {
      for (URI url : nodes) {
        try {
          NodeReport answer = ask(http, url, found.height());
          answers.add(answer);
          if (!answer.genesis().equals(found.stored().orElse(answers.getFirst()).genesis())) {
            throw new ProgramException(
                Http.origin(url)
                    + " belongs to another network than the directory or the URLs before it");
          }
        } catch (IOException e) {
          failures.add(Http.origin(url) + ": " + FailureText.message(e).replaceAll("\\p{Cc}", " "));
        }
      }
    }
    Diagnosis facts =
        new Diagnosis(found.comparedWith(home, answers), answers, Set.copyOf(absent), isCopy);
    for (String member : absent) {
      if (facts.latest().isPresent() && !facts.isMember(member)) {
        throw new ProgramException("--absent: " + member + " is not a member");
      }
    }
    Steps steps = new Steps(names().program(), run, path, keyFile, DirectoryOwner.prefix(path));
    say(new AdviceText(facts, failures, steps, possible).text());
  }

  /**
   * Parses the URL arguments. They have no picocli converter, because picocli would then report a
   * bad optional parameter only as unmatched.
   */
  private List<URI> parseUrls() {
    try {
      return urls.stream().map(new NodeUrl.Http()::convert).toList();
    } catch (TypeConversionException e) {
      throw new ParameterException(program(), e.getMessage(), e);
    }
  }

  /**
   * Returns the node's public key. It reads the key file, which may need a password, only if the
   * storage does not name the key.
   */
  private Optional<PublicKey> key(NodeHome home, Path file, Optional<PublicKey> known) {
    return Files.exists(file)
        ? known.or(() -> Optional.of(MemberKey.read(file, passwordFile, this).publicKey()))
        : known.filter(_ -> home.isInUse());
  }

  private static NodeReport ask(Http http, URI url, long height) throws IOException {
    URI base = URI.create(url.toString().replaceFirst("(/v0)?/*$", ""));
    Http.Response answer =
        http.send(Http.request(base, Reporter.PATH + "?height=" + height), TIMEOUT);
    if (answer.status() == 404) {
      throw new IOException("it lacks the route; use the node's --port, or upgrade the node");
    }
    try {
      JsonNode body = JSON.readTree(answer.body());
      if (answer.status() != Http.OK || !body.isObject()) {
        throw new IOException(
            body.path("message").asString("status " + answer.status() + " without a report"));
      }
      return JSON.treeToValue(body, NodeReport.class);
    } catch (JacksonException e) {
      throw new IOException("status " + answer.status() + " without a valid report", e);
    }
  }
}
