package io.hotshot4j.program.internal.cli;

import io.hotshot4j.support.internal.text.Setting;
import java.util.HashMap;
import java.util.Map;

/**
 * The names under which a program offers the shared commands, and the prefixes of their environment
 * variables. Help text refers to a component as in <code>${bundle:program}</code>.
 *
 * @param keys the command that creates a key
 * @param stakes the command that manages a stake table
 * @param settings the names of the settings for which this program lacks the usual option
 */
public record ProgramNames(
    String program,
    String prefix,
    String keys,
    String keysPrefix,
    String stakes,
    String stakesPrefix,
    Map<Setting, String> settings) {
  /** The names of the sequencer and its tools. */
  public static final ProgramNames SEQUENCER = likeSequencer("sequencer");

  /** Returns the names of a program that shares the sequencer's variables and tools. */
  public static ProgramNames likeSequencer(String program) {
    return new ProgramNames(
        program,
        "ESPRESSO_SEQUENCER_",
        "keygen",
        "ESPRESSO_KEYGEN_",
        "stake",
        "ESPRESSO_STAKE_",
        Map.of());
  }

  /** Returns a copy for a command that has its own name for a setting. */
  public ProgramNames with(Setting setting, String name) {
    Map<Setting, String> all = new HashMap<>(settings);
    all.put(setting, name);
    return new ProgramNames(program, prefix, keys, keysPrefix, stakes, stakesPrefix, all);
  }

  /** Returns one of the program's commands in quotes, for a message. */
  public String command(String words) {
    return "'" + program + " " + words + "'";
  }

  /** Returns the program's option or command for a setting that the library advises. */
  public String nameOf(Setting setting) {
    return settings.getOrDefault(setting, usualName(setting));
  }

  private String usualName(Setting setting) {
    return switch (setting) {
      case FIRST_START -> "--first-start";
      case EXISTING_NETWORK -> "--existing-network";
      case REJOIN -> "--rejoin";
      case FORCE_REJOIN -> "--force-rejoin";
      case RECOVER_FROM -> "--recover-from";
      case RECOVER_FROM_BACKUPS -> "--recover-from-backups";
      case RECOVER_WITHOUT -> "--recover-without";
      case CHECKPOINT, IMPORT_CHECKPOINT -> "--checkpoint";
      case PROTOCOL_VERSION -> "--protocol-version";
      case VIEW_TIMEOUT -> "--next-view-timeout";
      case RETENTION -> "--retain";
      case GENESIS -> "--genesis";
      case KEY -> "--key";
      case STORAGE -> "--storage";
      case PEERS -> "--peers";
      case PEER_HOST -> "--peer-host";
      case PEER_PORT -> "--peer-port";
      case PEER_ADDRESS -> "--peer-address";
      case PEER_OBSERVERS -> "--peer-observers";
      case MEMBER_ENTRY -> "'" + keys + " --member'";
      case CHANGE_FILE -> "'members propose'";
      case CHECK -> command("check");
      case BACKUP_WITH_KEY -> "--with-key";
      case QUERY_DATABASE -> "--query-db";
      case QUERY_PASSWORD -> "the variable " + prefix + "QUERY_DB_PASSWORD";
      case L1_PROVIDER -> "--l1-provider";
      case L1_INBOX -> "--l1-inbox";
      case STAKE_TABLE -> "--stake-table";
      case NODE_URLS -> "--sequencer-url";
      case GAS_PER_DAY -> "--gas-per-day";
      case MAX_GAS_PRICE, PAYMENT_GAS_PRICE -> "--max-gas-price";
      case UNCERTIFIED_END -> "--allow-uncertified-end";
      case EVM_BRIDGE -> "'evm-node deploy --bridge'";
      case EVM_BRIDGE_EPOCH, EVM_TRUSTED_EPOCH -> "--bridge-epoch";
      case ROLLUP_GENESIS -> command("genesis");
      case ROLLUP_BRIDGE -> command("deploy");
      case ROLLUP_TRUSTED_EPOCH -> "--l1-trusted-epoch";
      case APPROVE_RULES -> command("approve rules");
      case APPROVE_REFUND -> command("approve refund");
      case ENGINE_URL -> "--engine-url";
      case JWT_SECRET -> "--jwt-secret";
      case ETH_URL -> "--eth-url";
    };
  }

  Map<String, String> placeholders() {
    return Map.of(
        "program",
        program,
        "prefix",
        prefix,
        "keys",
        keys,
        "keysPrefix",
        keysPrefix,
        "stakes",
        stakes,
        "stakesPrefix",
        stakesPrefix);
  }
}
