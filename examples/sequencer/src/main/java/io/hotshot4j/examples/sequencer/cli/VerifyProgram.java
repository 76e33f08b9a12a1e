package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.EpochEnds;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.examples.sequencer.verify.DocumentException;
import io.hotshot4j.examples.sequencer.verify.ProofChecker;
import io.hotshot4j.examples.sequencer.verify.ProofDocument;
import io.hotshot4j.examples.sequencer.verify.Verdict;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.light.EpochFollower;
import io.hotshot4j.light.FinalityVerifier;
import io.hotshot4j.light.SettlementProof;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.Program;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.TextFileDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code verify} command, which checks the proof in a downloaded HTTP API response. */
@Command(
    name = "verify",
    exitCodeOnExecutionException = 2,
    description =
        "Verifies a downloaded HTTP API response that contains a proof, trusting only a genesis"
            + " file. Supported routes: availability/leaf/..., availability/transaction/...,"
            + " availability/block/:height/namespace/:namespace, availability/vid/common/:height,"
            + " node/vid/share/:height and block-state/:height/:key. If the network's members"
            + " have changed, it also needs the ends of epochs: pass --url or --ends.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the proof is valid; the proven statement is printed",
      "1:the response is not proven; the reason is printed",
      "2:nothing was checked: invalid option, unreadable file or unsupported document"
    })
public final class VerifyProgram extends Program {
  private static final int MAX_LENGTH = 64 << 20;

  /** Maps each command-line option to the environment variable that can also set it. */
  static final Map<String, String> VARIABLES =
      Map.of(
          "--genesis",
          "ESPRESSO_VERIFY_GENESIS",
          "--url",
          "ESPRESSO_VERIFY_URL",
          "--ends",
          "ESPRESSO_VERIFY_ENDS",
          "--checkpoint",
          "ESPRESSO_VERIFY_CHECKPOINT",
          "--block",
          "ESPRESSO_VERIFY_BLOCK",
          "--payload",
          "ESPRESSO_VERIFY_PAYLOAD",
          "--certificate",
          "ESPRESSO_VERIFY_CERTIFICATE",
          "--height",
          "ESPRESSO_VERIFY_HEIGHT",
          "--namespace",
          "ESPRESSO_VERIFY_NAMESPACE",
          "--transaction",
          "ESPRESSO_VERIFY_TRANSACTION");

  private final InputStream standardInput;

  @Parameters(
      paramLabel = "FILE",
      arity = "0..1",
      description = "File with the JSON response. [default: standard input]")
  private @Nullable Path file;

  @Option(
      names = {"-g", "--genesis"},
      required = true,
      paramLabel = "FILE",
      description = "Genesis file of the network. Required.")
  private @Nullable Path genesis;

  @Option(
      names = "--url",
      paramLabel = "URL",
      description =
          "Node from which to fetch the ends of epochs; it is not trusted. Repeat it to ask"
              + " several nodes.")
  private List<URI> nodes = new ArrayList<>();

  @Option(
      names = "--ends",
      paramLabel = "FILE",
      description =
          "File with a node/epoch-ends/:from response, to verify offline. Repeat it for each"
              + " page, in order, starting with epoch 1.")
  private List<Path> ends = new ArrayList<>();

  @Option(
      names = "--checkpoint",
      paramLabel = "HEIGHT:HASH",
      description =
          "Last block of an epoch, from a source that you trust; status/epoch shows the latest."
              + " Nothing that earlier committees sign is then accepted.")
  private @Nullable String checkpoint;

  @Option(
      names = "--block",
      paramLabel = "FILE",
      description =
          "File with a block-state or availability/leaf response that proves the block final."
              + " Needed if the main response does not prove that itself.")
  private @Nullable Path block;

  @Option(
      names = "--payload",
      paramLabel = "FILE",
      description =
          "File with the availability/payload/:height response for the same block. In a network"
              + " with a DA committee, this or --certificate is needed to prove that transactions"
              + " are in the block.")
  private @Nullable Path payload;

  @Option(
      names = "--certificate",
      paramLabel = "FILE",
      description =
          "File with the availability/settled/:height response for the same block, signed by the"
              + " members of the latest known epoch. It replaces --payload.")
  private @Nullable Path certificate;

  @Option(
      names = "--height",
      paramLabel = "HEIGHT",
      converter = Converters.Height.class,
      description = "Require the proof to be for the block at this height.")
  private @Nullable Long height;

  @Option(
      names = "--namespace",
      paramLabel = "NUMBER",
      converter = Converters.Namespace.class,
      description = "Require the proof to cover all transactions of this namespace.")
  private @Nullable Long namespace;

  @Option(
      names = "--transaction",
      paramLabel = "HASH",
      converter = Converters.HashValue.class,
      description = "Require the proof to be for this transaction.")
  private @Nullable Hash transaction;

  private VerifyProgram(InputStream standardInput) {
    this.standardInput = standardInput;
  }

  /** Runs the program. */
  public static void main(String[] arguments) {
    System.exit(commandLine(System.getenv(), System.in).execute(arguments));
  }

  static CommandLine commandLine(Map<String, String> environment, InputStream standardInput) {
    return Programs.commandLine(new VerifyProgram(standardInput), VARIABLES, environment);
  }

  @Override
  public Integer call() {
    Genesis network = Programs.expecting(() -> GenesisFile.read(Objects.requireNonNull(genesis)));
    FinalityVerifier finality = verifier(network);
    ProofDocument document = read(Optional.ofNullable(file), ProofDocument::parse);
    Optional<ProofDocument> ofBlock =
        Optional.ofNullable(block).map(path -> read(Optional.of(path), ProofDocument::parse));
    Optional<Bytes> encoded =
        Optional.ofNullable(payload)
            .map(path -> read(Optional.of(path), ProofDocument::parsePayload));
    Optional<SettlementProof> settlement =
        Optional.ofNullable(certificate)
            .map(path -> read(Optional.of(path), ProofDocument::parseSettlement));
    learnEpochs(finality);
    Verdict verdict =
        objection(document)
            .map(reason -> new Verdict(false, reason))
            .orElseGet(() ->
                new ProofChecker(network, finality).check(document, ofBlock, encoded, settlement));
    say((verdict.proven() ? "PROVEN: " : "NOT PROVEN: ") + verdict.text());
    return verdict.proven() ? 0 : 1;
  }

  private FinalityVerifier verifier(Genesis network) {
    if (checkpoint == null) {
      return new FinalityVerifier(network, Ed25519.quorumScheme());
    }
    try {
      return new FinalityVerifier(network, Ed25519.quorumScheme(), Checkpoint.parse(checkpoint));
    } catch (IllegalArgumentException e) {
      throw new ProgramException("--checkpoint: " + e.getMessage(), e);
    }
  }

  /**
   * Gives the verifier the proofs of committee changes ({@link EpochEnd}) from {@code --ends} and
   * {@code --url}. That includes changes after the verified block's epoch began, because they show
   * whether its committee was still in charge. A failing source only causes a warning, because the
   * others may be enough.
   */
  private void learnEpochs(FinalityVerifier finality) {
    List<String> problems = new ArrayList<>();
    EpochFollower follower = finality.follow();
    for (Path path : ends) {
      for (EpochEnd end : read(Optional.of(path), ProofDocument::parseEnds)) {
        Optional<String> objection = follower.add(end);
        if (objection.isPresent()) {
          problems.add(path + ": " + objection.get());
          break;
        }
      }
    }
    try {
      problems.addAll(nodes.isEmpty() ? List.of() : EpochEnds.fetch(finality, nodes));
    } catch (IllegalArgumentException e) {
      throw new ProgramException("--url: " + e.getMessage(), e);
    }
    problems.forEach(problem -> tell("warning: " + problem));
  }

  /**
   * Returns how the document fails to match {@code --height}, {@code --namespace} or {@code
   * --transaction}, or empty if it matches.
   */
  private Optional<String> objection(ProofDocument document) {
    long about = document.height();
    if (height != null && about != height) {
      return Optional.of("it is about block " + about + ", not " + height);
    }
    if (namespace != null
        && !(document instanceof ProofDocument.OfNamespace of
            && of.proof().namespace() == namespace)) {
      return Optional.of("it is not about namespace " + Long.toUnsignedString(namespace));
    }
    if (transaction != null
        && !(document instanceof ProofDocument.OfTransaction of
            && of.transaction().hash().equals(transaction))) {
      return Optional.of("it is not about transaction " + transaction);
    }
    return Optional.empty();
  }

  /** Parses a file's content. */
  private interface Parser<T> {
    T parse(byte[] json) throws DocumentException;
  }

  private <T> T read(Optional<Path> path, Parser<T> parser) {
    String name = path.map(Path::toString).orElse("standard input");
    try (InputStream in = path.isPresent() ? Files.newInputStream(path.get()) : standardInput) {
      byte[] bytes = in.readNBytes(MAX_LENGTH + 1);
      if (bytes.length > MAX_LENGTH) {
        throw new ProgramException(name + " is longer than " + MAX_LENGTH + " bytes");
      }
      if (bytes.length == 0) {
        throw new ProgramException(name + " is empty: expected a response from a node");
      }
      return parser.parse(TextFileDecoder.decode(bytes).getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new ProgramException("cannot read " + name + ": " + FailureText.describe(e), e);
    } catch (DocumentException e) {
      throw new ProgramException(name + ": " + e.getMessage(), e);
    }
  }
}
