package io.hotshot4j.program.internal.commands;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Durations;
import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.settlement.StakeTable;
import io.hotshot4j.settlement.StakeTerms;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands that use an existing stake table, the L1 contract that holds members' stakes. */
final class StakeCommands {
  private StakeCommands() {}

  /**
   * Returns a sentence that says when the stake table can next be sealed. A seal stores a snapshot
   * of the registered stakes, and changes to them take effect only after that.
   */
  private static String nextSeal(ProgramNames names, StakeTable table) throws IOException {
    return table
        .lastSeal()
        .map(last -> last.time().plus(table.terms().period()))
        .filter(time -> time.isAfter(Instant.now()))
        .map(time -> "Anyone can run '%s seal' from %s.".formatted(names.stakes(), time))
        .orElse("Anyone can run '%s seal' now.".formatted(names.stakes()));
  }

  private static String progress(ProgramNames names, StakeTable table, String member)
      throws IOException {
    Optional<StakeTable.Stake> found = table.stake(member);
    if (found.isEmpty()) {
      return "The member %s has no stake.".formatted(member);
    }
    StakeTable.Stake stake = found.get();
    String state;
    if (stake.isSeated()) {
      state = "It has a seat.";
    } else if (stake.claimableAt().isEmpty()) {
      state =
          "It has no seat, and can be claimed %s after the next seal. %s"
              .formatted(Durations.format(table.terms().claimDelay()), nextSeal(names, table));
    } else {
      state =
          "It has no seat, and can be claimed from %s, once the light client no longer has it."
              .formatted(stake.claimableAt().get());
    }
    return "The member %s has %s from %s. %s"
        .formatted(member, StakeCommand.ether(stake.gwei()), stake.owner(), state);
  }

  /**
   * The base class of the commands that act on one member's stake, which the user selects by the
   * member's key file or Ethereum address.
   */
  abstract static class OfMember extends StakeCommand {
    @Mixin Table table = new Table();
    @Mixin StakerFiles files = new StakerFiles();

    @Option(
        names = "--member",
        paramLabel = "ADDRESS",
        converter = Address.class,
        description =
            "The member's address, as '${bundle:stakes} list' shows it, instead of its key.")
    private @Nullable String member;

    final Optional<String> member() {
      return Optional.ofNullable(member).or(() -> files.key(this).map(StakeTable::addressOf));
    }

    final String requiredMember() {
      return member()
          .orElseThrow(() ->
              new ProgramException("name the stake with --key, --member or a --home with a key"));
    }
  }

  @Command(
      name = "${bundle:stakes} admit",
      description =
          "Sets the most that an account may stake, including its stakes that await a claim. The"
              + " payer must be the admitter. A lower limit removes no seat.")
  static final class Admit extends StakeCommand {
    @Mixin private Table table = new Table();
    @Mixin private PayerFile payer = new PayerFile();

    @Option(
        names = "--account",
        required = true,
        paramLabel = "ADDRESS",
        converter = Address.class,
        description = "The L1 account that will pay the stakes. Required.")
    private String account = "";

    @Option(
        names = "--limit",
        required = true,
        paramLabel = "ETHER",
        converter = Ether.class,
        description =
            "Its limit, below a third of the floor. Keep the sum of all limits at 100 times the"
                + " minimum or less. Required.")
    private long limit;

    @Option(
        names = "--accept-takeover",
        description =
            "Allow a third of the floor or more. This account alone could then halt the network or"
                + " take it over, together with a bridge's funds.")
    private boolean accepting;

    @Option(
        names = "--print-call",
        description =
            "Print the transaction for a multi-signature wallet instead of sending it. Needs no payer.")
    private boolean printing;

    @Override
    protected void run() throws IOException, InterruptedException {
      StakeTable.Builder builder = table.builder(this);
      try (StakeTable client =
          (printing ? builder : builder.payer(payer.secret(this), payer.options(this))).connect()) {
        Bytes call;
        try {
          call = client.admitCall(account, limit, accepting);
        } catch (IllegalArgumentException e) {
          throw new ProgramException(e.getMessage() + " with --accept-takeover", e);
        }
        if (printing) {
          say("to " + table.address);
          say("value 0");
          say("data 0x" + call.toHex());
          tell(
              "Nothing has been sent. Send this from the admitter %s."
                  .formatted(client.terms().admitter().orElseThrow()));
        } else {
          tell("Setting the limit...");
          client.admitAcceptingTakeover(account, limit);
          say("%s may stake %s".formatted(account, ether(limit)));
        }
      }
    }
  }

  @Command(
      name = "${bundle:stakes} register",
      description =
          "Verifies the table and takes a seat for a key. If the payer already has a stake for the"
              + " key, it pays only the difference.")
  static final class Register extends StakeCommand {
    @Mixin private Table table = new Table();
    @Mixin private PayerFile payer = new PayerFile();
    @Mixin private StakerFiles files = new StakerFiles();

    @Option(
        names = "--stake",
        required = true,
        paramLabel = "ETHER",
        converter = Ether.class,
        description = "The whole stake. Required.")
    private long stake;

    @Option(
        names = "--url",
        paramLabel = "URL",
        description =
            "Public API of the node, which writers ask for signatures. An empty value removes"
                + " it. [default: the seat's current URL, or none]")
    private @Nullable String url;

    @Option(
        names = "--trust-light-client",
        description = "Pay although the table's light client cannot be verified completely.")
    private boolean trusting;

    @Override
    protected void run() throws IOException, InterruptedException {
      KeyPair key = files.requiredKey(this);
      String member = StakeTable.addressOf(key);
      try (StakeTable client =
          files
              .addTo(table.builder(this))
              .payer(payer.secret(this), payer.options(this))
              .connect()) {
        Optional<String> doubt = client.verifyLightClient();
        if (doubt.isPresent() && !trusting) {
          throw new ProgramException(
              "the table is genuine, but this command %s. To pay anyway, add --trust-light-client"
                  .formatted(doubt.get()));
        }
        doubt.ifPresent(text -> tell("Warning: this command " + text + "."));
        tell("Registering %s with %s...".formatted(key.publicKey(), ether(stake)));
        String nextSeal =
            nextSeal(names(), client); // No read may fail the command once it has paid.
        if (url == null) {
          client.register(key, stake);
        } else {
          client.register(key, stake, url);
        }
        say("registered " + member);
        tell("The seat counts once it is sealed and its node has caught up. " + nextSeal);
      }
    }
  }

  @Command(
      name = "${bundle:stakes} leave",
      description = "Gives up a seat. The payer must be the account that paid its stake.")
  static final class Leave extends OfMember {
    @Mixin private PayerFile payer = new PayerFile();

    @Override
    protected void run() throws IOException, InterruptedException {
      String member = requiredMember();
      try (StakeTable client =
          files
              .addTo(table.builder(this))
              .payer(payer.secret(this), payer.options(this))
              .connect()) {
        tell("Giving up the seat of %s...".formatted(member));
        client.leave(member);
        say("left " + member);
        try {
          tell(progress(names(), client, member));
        } catch (IOException e) {
          tell(
              "'%s list' shows when it can be claimed; this command cannot: %s"
                  .formatted(names().stakes(), FailureText.text(e)));
        }
        tell(
            "Keep the node running, and keep its key, until "
                + names().command("members status")
                + " says 'may leave: yes' and the light client on L1 has the end of its last epoch."
                + " Otherwise the light client, and so a bridge, may be stuck for good.");
      }
    }
  }

  @Command(
      name = "${bundle:stakes} seal",
      description =
          "Stores the list of seats, from which the members choose their successors. Anyone may do"
              + " this, once per period.")
  static final class Seal extends StakeCommand {
    @Mixin private Table table = new Table();
    @Mixin private PayerFile payer = new PayerFile();

    @Override
    protected void run() throws IOException, InterruptedException {
      try (StakeTable client =
          table.builder(this).payer(payer.secret(this), payer.options(this)).connect()) {
        tell("Sealing the list...");
        StakeTable.Sealed seal = client.seal();
        say(describe(seal));
        long floor = client.terms().floorGwei();
        tell(
            seal.members().size() < 4 || total(seal) < floor
                ? "The members stay until a seal has at least 4 seats and %s."
                    .formatted(ether(floor))
                : "The members act on it once its L1 block is final.");
      }
    }
  }

  private static long total(StakeTable.Sealed seal) {
    return seal.members().stream().mapToLong(Member::stake).sum();
  }

  private static String describe(StakeTable.Sealed seal) {
    return "seal %s at %s in L1 block %s: seats %s, stake %s"
        .formatted(
            seal.number(),
            seal.time(),
            seal.l1Block(),
            seal.members().size(),
            StakeCommand.ether(total(seal)));
  }

  @Command(
      name = "${bundle:stakes} claim",
      description =
          "Takes back the stake of a seat that has left or was outbid, after the delay and once the"
              + " light client's committee lacks it. That committee is taken from L1, the genesis"
              + " or --node. The payer must be the account that paid the stake.")
  static final class Claim extends OfMember {
    @Mixin private PayerFile payer = new PayerFile();

    @Override
    protected void run() throws IOException, InterruptedException {
      String member = requiredMember();
      String secret = payer.secret(this);
      try (StakeTable client =
          files.addTo(table.builder(this)).payer(secret, payer.options(this)).connect()) {
        tell("Claiming the stake of %s...".formatted(member));
        say("paid %s to %s".formatted(ether(client.claim(member)), StakeTable.accountOf(secret)));
      }
    }
  }

  @Command(
      name = "${bundle:stakes} list",
      description =
          "Verifies a table and its light client, and shows its terms and seats. With a key or"
              + " --member, also shows that stake and when it can be claimed. Sends nothing.")
  static final class Show extends OfMember {
    @Override
    protected void run() throws IOException {
      Optional<String> member = member();
      try (StakeTable client = files.addTo(table.builder(this)).connect()) {
        Optional<String> doubt = client.verifyLightClient();
        StakeTerms terms = client.terms();
        say("genesis " + client.genesis());
        say(
            "light-client "
                + client.lightClient()
                + (doubt.isEmpty() ? " verified" : " unverified"));
        say("admitter " + terms.admitter().orElse("none: the table is open"));
        say("minimum " + ether(terms.minimumGwei()));
        say("floor " + ether(terms.floorGwei()));
        say("period " + Durations.format(terms.period()));
        say("claim-delay " + Durations.format(terms.claimDelay()));
        Optional<StakeTable.Sealed> seal = client.lastSeal();
        say(seal.map(StakeCommands::describe).orElse("seal none"));
        for (StakeTable.Entry seat : client.list()) {
          boolean sealed =
              seal.filter(it -> it.members().contains(new Member(seat.key(), seat.gwei())))
                  .isPresent();
          say(
              "seat %s member %s owner %s %s %s %s"
                  .formatted(
                      seat.key(),
                      seat.member(),
                      seat.owner(),
                      ether(seat.gwei()),
                      !seat.counts() ? "invalid" : sealed ? "sealed" : "new",
                      seat.url())
                  .strip());
        }
        if (member.isPresent()) {
          say(progress(names(), client, member.get()));
        }
        doubt.ifPresent(text -> tell("The table is genuine, but this command " + text + "."));
      }
    }
  }
}
