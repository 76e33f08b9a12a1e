package io.hotshot4j.program.internal.commands;

import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.settlement.StakeTable;
import io.hotshot4j.settlement.StakeTerms;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Deploys a stake table, the L1 contract that holds members' stakes, and prints its address. */
@Command(
    name = "${bundle:stakes} deploy",
    description =
        "Creates a stake table and prints its address. Its terms never change. The same options"
            + " give the same address, so the command can be repeated.")
final class StakeDeployProgram extends StakeCommand {
  private static final String OPEN =
      "There is no slashing, so anyone can buy a quorum with borrowed ether, and nodes refuse such a"
          + " table together with a bridge.";

  @Mixin private PayerFile payer = new PayerFile();

  @Option(
      names = "--light-client",
      required = true,
      paramLabel = "ADDRESS",
      converter = Address.class,
      description =
          "The light client to which the network's writer posts states, or the bridge or rollup"
              + " contract that uses it. Required.")
  private String lightClient = "";

  @Option(
      names = "--admitter",
      paramLabel = "ADDRESS",
      converter = Address.class,
      description =
          "The account that sets how much each staker may stake. Required without --open.")
  private @Nullable String admitter;

  @Option(names = "--open", description = "Let anyone register. " + OPEN)
  private boolean open;

  @Option(
      names = "--minimum",
      required = true,
      paramLabel = "ETHER",
      converter = Ether.class,
      description = "Least stake of a seat. Required.")
  private long minimum;

  @Option(
      names = "--floor",
      required = true,
      paramLabel = "ETHER",
      converter = Ether.class,
      description =
          "Least total stake of the seats with which members approve a change. Stakers with a third"
              + " of it can halt the network, and with all of it take it over. Choose more than"
              + " three times what may be faulty together, and no more than the running seats will"
              + " have. Required.")
  private long floor;

  @Option(
      names = "--period",
      paramLabel = "TIME",
      converter = Days.class,
      description = "Least time between two seals, such as 30s, 12h or 2d. [default: 1d]")
  private @Nullable Duration period;

  @Option(
      names = "--claim-delay",
      paramLabel = "TIME",
      converter = Days.class,
      description = "Time from a seal until the stakes that it omits can be claimed. [default: 7d]")
  private @Nullable Duration claimDelay;

  @Override
  protected void run() throws IOException, InterruptedException {
    if (open == (admitter != null)) {
      throw new ProgramException(
          "give either --admitter, or --open to let anyone register. " + OPEN);
    }
    StakeTerms terms =
        admitter == null
            ? StakeTerms.open(minimum, floor)
            : StakeTerms.admittedBy(admitter, minimum, floor);
    terms = Optional.ofNullable(period).map(terms::withPeriod).orElse(terms);
    terms = Optional.ofNullable(claimDelay).map(terms::withClaimDelay).orElse(terms);
    String secret = payer.secret(this);
    tell(open ? "Creating an open table. " + OPEN : "Creating the table...");
    String table = StakeTable.deploy(providers(), secret, lightClient, terms, payer.options(this));
    say("stake-table " + table);
    tell(
        ("The network is safe only while faulty stakers have at most %s together, which is just"
                + " below a third of the floor. If that is too little, deploy a table with a higher"
                + " floor. The members change only while the running seats reach the floor.")
            .formatted(ether(terms.toleratedGwei())));
    tell(
        "Restart each node with --stake-table %s. Stakers verify it with '%s list'%s."
            .formatted(
                table,
                names().stakes(),
                open ? "" : ", and can register after '" + names().stakes() + " admit'"));
  }

  /** A duration of up to a year. */
  static final class Days implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String value) {
      return Converters.duration(value, Duration.ofSeconds(1), Duration.ofDays(365));
    }
  }
}
