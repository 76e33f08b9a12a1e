package io.hotshot4j.api.types;

/**
 * Defines a network: its chain ID, initial committee and rules. The genesis hash is part of every
 * consensus statement, so nodes that differ in any of these values are in different networks.
 *
 * @param chainId a non-negative number chosen by the network's creator
 * @param committee the members of the first epoch
 * @param maxTransactions the maximum number of transactions in a block, checked by every voter
 * @param maxBlockBytes the maximum size of an encoded payload, checked by every voter
 * @param availability how payloads are kept available; a DA committee cannot be larger than the
 *     committee
 * @param leaders how leaders are chosen; it also carries the {@link #protocolVersion}
 * @param application the application's genesis data, at most {@link #MAX_APPLICATION_BYTES} bytes
 * @param initialState the application's commitment to its state before the first block; {@link
 *     Hash#ZERO} by default
 */
public record Genesis(
    long chainId,
    Committee committee,
    int maxTransactions,
    int maxBlockBytes,
    Availability availability,
    Leaders leaders,
    Bytes application,
    Hash initialState) {

  /**
   * Encodes the first epoch's protocol version, despite its name: use {@link
   * Genesis#protocolVersion} to read the version, and {@link Genesis#withProtocolVersion} to set
   * it. All constants choose the leader of a view in the same way.
   */
  public enum Leaders {
    /** Members take turns as leader, each in proportion to its stake. */
    ROUND_ROBIN,
    /**
     * The schedule of {@link #ROUND_ROBIN}, in a network that starts with protocol version 2. Use
     * {@link Genesis#withProtocolVersion} to select it.
     */
    ROUND_ROBIN_V2,
    /**
     * The schedule of {@link #ROUND_ROBIN}, in a network that starts with protocol version 3. Use
     * {@link Genesis#withProtocolVersion} to select it.
     */
    ROUND_ROBIN_V3
  }

  /** The default limit on transactions per block. */
  public static final int DEFAULT_MAX_TRANSACTIONS = 10_000;

  /** The default payload size limit: 4 MiB. */
  public static final int DEFAULT_MAX_BLOCK_BYTES = 4 << 20;

  /**
   * The largest allowed payload size limit: 16 MiB. A node's buffers grow with the limit that its
   * genesis names.
   */
  public static final int MOST_BLOCK_BYTES = 16 << 20;

  /** The maximum size of the application's genesis data. */
  public static final int MAX_APPLICATION_BYTES = 1 << 20;

  private static final int ROUND_ROBIN_CODE = 0;
  private static final String TAG = "hotshot4j/genesis";

  /** Throws an {@link IllegalArgumentException} if a value is out of range. */
  public Genesis {
    if (chainId < 0) {
      throw new IllegalArgumentException("chain id " + chainId + " is negative");
    }
    if (maxTransactions < 1) {
      throw new IllegalArgumentException("max transactions must be at least 1: " + maxTransactions);
    }
    if (maxBlockBytes < 1024 || maxBlockBytes > MOST_BLOCK_BYTES) {
      throw new IllegalArgumentException(
          "max block bytes must be 1024 to " + MOST_BLOCK_BYTES + ": " + maxBlockBytes);
    }
    DaCommittee.of(committee, availability); // Throws if the DA committee is too large.
    if (application.length() > MAX_APPLICATION_BYTES) {
      throw new IllegalArgumentException(
          "application genesis of "
              + application.length()
              + " bytes exceeds the limit of "
              + MAX_APPLICATION_BYTES);
    }
  }

  /** Creates a genesis whose initial state is {@link Hash#ZERO}. */
  public Genesis(
      long chainId,
      Committee committee,
      int maxTransactions,
      int maxBlockBytes,
      Availability availability,
      Leaders leaders,
      Bytes application) {
    this(
        chainId,
        committee,
        maxTransactions,
        maxBlockBytes,
        availability,
        leaders,
        application,
        Hash.ZERO);
  }

  /** Returns a genesis with chain ID 0 and the default rules. */
  public static Genesis of(Committee committee) {
    return new Genesis(
        0,
        committee,
        DEFAULT_MAX_TRANSACTIONS,
        DEFAULT_MAX_BLOCK_BYTES,
        Availability.ALL,
        Leaders.ROUND_ROBIN,
        Bytes.EMPTY);
  }

  /** Returns a copy with this chain ID. */
  public Genesis withChainId(long id) {
    return new Genesis(
        id,
        committee,
        maxTransactions,
        maxBlockBytes,
        availability,
        leaders,
        application,
        initialState);
  }

  /** Returns a copy with this limit on transactions per block. */
  public Genesis withMaxTransactions(int count) {
    return new Genesis(
        chainId, committee, count, maxBlockBytes, availability, leaders, application, initialState);
  }

  /** Returns a copy with this payload size limit, from 1,024 to {@link #MOST_BLOCK_BYTES} bytes. */
  public Genesis withMaxBlockBytes(int bytes) {
    return new Genesis(
        chainId,
        committee,
        maxTransactions,
        bytes,
        availability,
        leaders,
        application,
        initialState);
  }

  /** Returns a copy with this availability mode. */
  public Genesis withAvailability(Availability other) {
    return new Genesis(
        chainId,
        committee,
        maxTransactions,
        maxBlockBytes,
        other,
        leaders,
        application,
        initialState);
  }

  /** Returns a copy with this application genesis data. */
  public Genesis withApplication(Bytes bytes) {
    return new Genesis(
        chainId,
        committee,
        maxTransactions,
        maxBlockBytes,
        availability,
        leaders,
        bytes,
        initialState);
  }

  /**
   * Returns a copy with this initial state commitment, which must match the application's actual
   * initial state. Otherwise the application may reject the empty block that a leader proposes if
   * its first build is late.
   */
  public Genesis withInitialState(Hash commitment) {
    return new Genesis(
        chainId,
        committee,
        maxTransactions,
        maxBlockBytes,
        availability,
        leaders,
        application,
        commitment);
  }

  /**
   * Returns a copy with the protocol version for a new network, unless it has a higher one: 2, or 3
   * if payloads are dispersed. Later releases return the same.
   */
  public Genesis withRecommendedVersion() {
    int least =
        availability.isDispersed()
            ? SigningDomain.DA_SETTLEMENT_VERSION
            : SigningDomain.COMMIT_VOTES_VERSION;
    return withProtocolVersion(Math.max(protocolVersion(), least));
  }

  /**
   * Returns a copy whose first epoch has this protocol version. The default is 1. Releases that
   * lack a version cannot read a genesis that names it.
   *
   * @throws IllegalArgumentException unless the version is 1 to 3
   */
  public Genesis withProtocolVersion(int version) {
    Leaders versioned =
        switch (version) {
          case SigningDomain.PROTOCOL_VERSION -> Leaders.ROUND_ROBIN;
          case SigningDomain.COMMIT_VOTES_VERSION -> Leaders.ROUND_ROBIN_V2;
          case SigningDomain.DA_SETTLEMENT_VERSION -> Leaders.ROUND_ROBIN_V3;
          default -> throw new IllegalArgumentException(unsupported(Integer.toString(version)));
        };
    return new Genesis(
        chainId,
        committee,
        maxTransactions,
        maxBlockBytes,
        availability,
        versioned,
        application,
        initialState);
  }

  /** Returns the protocol version of the first epoch. */
  public int protocolVersion() {
    return switch (leaders) {
      case ROUND_ROBIN -> SigningDomain.PROTOCOL_VERSION;
      case ROUND_ROBIN_V2 -> SigningDomain.COMMIT_VOTES_VERSION;
      case ROUND_ROBIN_V3 -> SigningDomain.DA_SETTLEMENT_VERSION;
    };
  }

  /** Returns the members that store full payloads. */
  public DaCommittee daCommittee() {
    return DaCommittee.of(committee, availability);
  }

  /** Returns the SHA-256 hash of the tagged encoding. */
  public Hash hash() {
    return write(CanonicalWriter.tagged(TAG, 256)).sha256();
  }

  /** Returns the signing domain of this network's statements. */
  public SigningDomain domain() {
    return new SigningDomain(protocolVersion(), chainId, hash());
  }

  /** Returns the genesis block's header: an empty payload, timestamp 0 and the initial state. */
  public BlockHeader header() {
    return new BlockHeader(
        Payload.EMPTY.merkleRoot(), 0, 0, Hash.ZERO, 0, initialState, Bytes.EMPTY);
  }

  /** Returns the block at view 0 and height 0, whose parent is the genesis hash. */
  public Block block() {
    BlockHeader header = header();
    return new Block(
        new Leaf(View.GENESIS, Epoch.FIRST, BlockHeight.GENESIS, hash(), header.commitment()),
        header);
  }

  /**
   * Returns the genesis leaf's certificate. It has no signers and is verified by comparing it with
   * this value.
   */
  public QuorumCertificate quorumCertificate() {
    return new QuorumCertificate(
        block().commitment(), View.GENESIS, Epoch.FIRST, SignerSet.NONE, Bytes.EMPTY);
  }

  /** Returns the canonical encoding. */
  public Bytes encoded() {
    return write(new CanonicalWriter(256)).toBytes();
  }

  /** Decodes the result of {@link #encoded}. */
  public static Genesis decode(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    try {
      Genesis genesis =
          new Genesis(
              reader.counter("chain id"),
              Committee.read(reader),
              reader.i32(),
              reader.i32(),
              Availability.read(reader),
              readLeaders(reader),
              reader.bytes(MAX_APPLICATION_BYTES, "length of the application genesis"));
      if (reader.remaining() > 0) {
        genesis = genesis.withProtocolVersion(readVersion(reader)).withInitialState(reader.hash());
        if (genesis.hasDefaultTail()) {
          throw new DecodeException("the initial state of a genesis must be omitted if it is zero");
        }
      }
      reader.end();
      return genesis;
    } catch (IllegalArgumentException e) {
      throw new DecodeException("genesis: " + e.getMessage());
    }
  }

  /**
   * Returns whether the protocol version is 1 and the initial state is zero. The encoding then
   * omits these two fields, which otherwise follow the application data, so that each genesis has
   * one encoding.
   */
  private boolean hasDefaultTail() {
    return protocolVersion() == SigningDomain.PROTOCOL_VERSION && initialState.equals(Hash.ZERO);
  }

  private CanonicalWriter write(CanonicalWriter writer) {
    writer.i64(chainId);
    committee.write(writer);
    availability
        .write(writer.i32(maxTransactions).i32(maxBlockBytes))
        .u8(ROUND_ROBIN_CODE)
        .bytes(application);
    return hasDefaultTail() ? writer : writer.i32(protocolVersion()).hash(initialState);
  }

  private static int readVersion(CanonicalReader reader) throws DecodeException {
    int version = reader.i32();
    if (version < SigningDomain.PROTOCOL_VERSION || version > SigningDomain.DA_SETTLEMENT_VERSION) {
      throw new DecodeException(unsupported(Integer.toUnsignedString(version)));
    }
    return version;
  }

  private static String unsupported(String version) {
    return "the genesis has protocol version " + version + ", but this release supports 1 to 3";
  }

  private static Leaders readLeaders(CanonicalReader reader) throws DecodeException {
    int code = reader.u8();
    if (code != ROUND_ROBIN_CODE) {
      throw new DecodeException("unknown leader strategy " + code);
    }
    return Leaders.ROUND_ROBIN;
  }
}
