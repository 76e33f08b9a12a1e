package io.hotshot4j.program.internal.cli;

import java.util.HashMap;
import java.util.Map;

/**
 * The names under which a program offers the shared commands, and the prefixes of their environment
 * variables. Help text refers to a record component as in <code>${bundle:program}</code>.
 *
 * @param keys the command that creates a key
 * @param stakes the command that manages the stake table contract on L1
 * @param settings this program's own names for settings that the library's messages recommend, by
 *     setting ID. They override the usual option names
 */
public record ProgramNames(
    String program,
    String prefix,
    String keys,
    String keysPrefix,
    String stakes,
    String stakesPrefix,
    Map<String, String> settings) {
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

  /**
   * Returns a copy in which messages refer to the setting with this ID by {@code name}, for a
   * command whose option differs from the usual one.
   */
  public ProgramNames with(String settingId, String name) {
    Map<String, String> all = new HashMap<>(settings);
    all.put(settingId, name);
    return new ProgramNames(program, prefix, keys, keysPrefix, stakes, stakesPrefix, all);
  }

  /** Returns one of the program's commands in quotes, for a message. */
  public String command(String words) {
    return "'" + program + " " + words + "'";
  }

  /**
   * Returns this program's option or command for each setting that the library's error and log
   * messages may recommend, by setting ID.
   */
  public Map<String, String> allSettings() {
    Map<String, String> all = new HashMap<>();
    all.put("MARK_NEW_KEY", command("mark-new-key DIR"));
    all.put("REJOIN", command("rejoin DIR"));
    all.put("REJOIN_AGAIN", "--again");
    all.put("FORCE_REJOIN", command("rejoin --force DIR"));
    all.put("RECOVER_FROM", command("recover-from DIR"));
    all.put("RECOVER_FROM_BACKUPS", command("recover-from --backups DIR"));
    all.put("CHECKPOINT", "--checkpoint");
    all.put("IMPORT_CHECKPOINT", "--checkpoint");
    all.put("PROTOCOL_VERSION", "--protocol-version");
    all.put("VIEW_TIMEOUT", "--next-view-timeout");
    all.put("RETENTION", "--retain");
    all.put("GENESIS", "--genesis");
    all.put("KEY", "--key");
    all.put("STORAGE", "--storage");
    all.put("PEERS", "--peers");
    all.put("PEER_HOST", "--peer-host");
    all.put("PEER_PORT", "--peer-port");
    all.put("PEER_ADDRESS", "--peer-address");
    all.put("PEER_OBSERVERS", "--peer-observers");
    all.put("MEMBER_ENTRY", "'" + keys + " --member'");
    all.put("CHANGE_FILE", "'members propose'");
    all.put("CHECK", command("check"));
    all.put("BACKUP_WITH_KEY", "--with-key");
    all.put("QUERY_DATABASE", "--query-db");
    all.put("QUERY_PASSWORD", "the variable " + prefix + "QUERY_DB_PASSWORD");
    all.put("L1_PROVIDER", "--l1-provider");
    all.put("L1_INBOX", "--l1-inbox");
    all.put("STAKE_TABLE", "--stake-table");
    all.put("NODE_URLS", "--sequencer-url");
    all.put("GAS_PER_DAY", "--gas-per-day");
    all.put("MAX_GAS_PRICE", "--max-gas-price");
    all.put("PAYMENT_GAS_PRICE", "--max-gas-price");
    all.put("UNCERTIFIED_END", "--allow-uncertified-end");
    all.put("EVM_BRIDGE", "'evm-node deploy --bridge'");
    all.put("EVM_BRIDGE_EPOCH", "--bridge-epoch");
    all.put("EVM_CONTRACT_RECIPIENT", "--to-contract");
    all.put("EVM_TRUSTED_EPOCH", "--bridge-epoch");
    all.put("ROLLUP_GENESIS", command("genesis"));
    all.put("ROLLUP_BRIDGE", command("deploy"));
    all.put("ROLLUP_TRUSTED_EPOCH", "--l1-trusted-epoch");
    all.put("APPROVE_RULES", command("approve rules"));
    all.put("APPROVE_REFUND", command("approve refund"));
    all.put("NATS_ALLOW_PLAINTEXT", "--nats-allow-plaintext");
    all.put("ENGINE_URL", "--engine-url");
    all.put("JWT_SECRET", "--jwt-secret");
    all.put("ETH_URL", "--eth-url");
    all.putAll(settings);
    return all;
  }

  /** Replaces the placeholders in a text, as picocli does in help text. */
  String fill(String text) {
    String filled = text;
    for (Map.Entry<String, String> name : placeholders().entrySet()) {
      filled = filled.replace("${bundle:" + name.getKey() + "}", name.getValue());
    }
    return filled;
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
