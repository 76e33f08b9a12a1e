package io.hotshot4j.support.internal.text;

/**
 * A setting or operation that the library's messages recommend to the user. It prints as the Java
 * call, unless a program that owns the process has given it another name, such as a command-line
 * option. See doc/design/packaging.md#advice-in-messages.
 */
public enum Setting {
  FIRST_START("StartMode.FOUNDING"),
  EXISTING_NETWORK("StartMode.EXISTING"),
  REJOIN("StartMode.REJOINING"),
  FORCE_REJOIN("NodeBuilder.forceRejoin"),
  RECOVER_FROM("NodeBuilder.recoverJointly", " at the block %s"),
  RECOVER_FROM_BACKUPS("NodeBuilder.recoverFromBackups", " at the block %s"),
  RECOVER_WITHOUT("absent members in recoverJointly"),
  CHECKPOINT("NodeBuilder.checkpoint"),
  PROTOCOL_VERSION("NodeBuilder.protocolVersion"),
  VIEW_TIMEOUT("Timing.withViewTimeout"),
  RETENTION("NodeOptions.withRetainedBlocks"),
  GENESIS("the genesis"),
  KEY("the key"),
  STORAGE("storage"),
  PEERS("MeshOptions.withPeers"),
  PEER_HOST("MeshOptions.withHost"),
  PEER_PORT("MeshOptions.withPort"),
  PEER_ADDRESS("MeshOptions.withAdvertised"),
  PEER_OBSERVERS("MeshOptions.withObservers"),
  MEMBER_ENTRY("ChangeFile.format(Seat.of(key))"),
  CHANGE_FILE("ChangeFile.write"),
  CHECK("ChainTools.check"),
  BACKUP_WITH_KEY("ChainTools.backupWithKey"),
  IMPORT_CHECKPOINT("ChainTools.checkpoint", " at %s"),
  QUERY_DATABASE("QueryStore.onServer"),
  QUERY_PASSWORD("QueryServer.parse"),
  L1_PROVIDER("Ethereum.builder"),
  L1_INBOX("the builder's inbox"),
  STAKE_TABLE("the table in L1Contracts.memberUrls"),
  NODE_URLS("the list of node URLs"),
  GAS_PER_DAY("the builder's gasPerDay"),
  MAX_GAS_PRICE("the builder's maxGasPrice"),
  PAYMENT_GAS_PRICE("PaymentOptions.withMaxGasPrice"),
  UNCERTIFIED_END("Settlement.allowUncertifiedEnd"),
  EVM_BRIDGE("L1Contracts.deployBridge"),
  EVM_BRIDGE_EPOCH("L1Contracts.planBridge's first epoch"),
  EVM_TRUSTED_EPOCH("Ethereum.Builder.trustedEpoch", "(new Epoch(%s))"),
  ROLLUP_GENESIS("Rollup.genesis(members, machine) or StateRules.third"),
  ROLLUP_BRIDGE("Rollup.deploy"),
  ROLLUP_TRUSTED_EPOCH("Rollup.Builder.trustedEpoch", "(new Epoch(%s))"),
  APPROVE_RULES("approveRules"),
  APPROVE_REFUND("failL1Message"),
  ENGINE_URL("the URL in EngineClient.builder"),
  JWT_SECRET("the secret in EngineClient.builder"),
  ETH_URL("EngineClient.Builder.ethUrl");

  private final String javaName;
  private final String argumentFormat;

  Setting(String javaName) {
    this(javaName, "(%s)");
  }

  Setting(String javaName, String argumentFormat) {
    this.javaName = javaName;
    this.argumentFormat = argumentFormat;
  }

  /** Returns the system property that holds a program's name for this setting. */
  public String property() {
    return "hotshot4j.internal.setting." + name();
  }

  /** Returns the call, option or quoted command with an argument. */
  public String with(Object value) {
    String name = toString();
    if (name.equals(javaName)) {
      return name + argumentFormat.formatted(value);
    }
    return name.endsWith("'")
        ? name.substring(0, name.length() - 1) + " " + value + "'"
        : name + " " + value;
  }

  @Override
  public String toString() {
    return System.getProperty(property(), javaName);
  }
}
