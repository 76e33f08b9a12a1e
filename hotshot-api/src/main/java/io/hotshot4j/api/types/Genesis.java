package io.hotshot4j.api.types;

/**
 * Defines a network: its chain ID, initial committee and rules. The genesis hash is part of every
 * consensus statement, so nodes that differ in any of these values are in different networks.
 *
 * <p>Create a genesis once, and store it with {@code GenesisFile}. A later release has other
 * defaults, so the same calls then define another network.
 *
 * @param chainId a non-negative number chosen by the network's creator
 * @param committee the members of the first epoch
 * @param maxTransactions the maximum number of transactions in a block of the first epoch; {@link
 *     Membership#limits} has that of any epoch
 * @param maxBlockBytes the maximum size of an encoded payload, likewise in the first epoch
 * @param availability how payloads are kept available; a DA committee cannot be larger than the
 *     committee
 * @param protocolVersion the protocol version of the first epoch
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
    int protocolVersion,
    Bytes application,
    Hash initialState) {

  /** The default limit on transactions per block. */
  public static final int DEFAULT_MAX_TRANSACTIONS = 10_000;

  /** The default payload size limit: 4 MiB. */
  public static final int DEFAULT_MAX_BLOCK_BYTES = 4 << 20;

  /**
   * The largest allowed payload size limit: 16 MiB. A node's buffers grow with the limit of its
   * latest epoch.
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
    BlockLimits.requireInRange(maxBlockBytes, maxTransactions);
    DaCommittee.of(committee, availability); // Throws if the DA committee is too large.
    if (!isSupported(protocolVersion)) {
      throw new IllegalArgumentException(unsupported(protocolVersion));
    }
    if (application.length() > MAX_APPLICATION_BYTES) {
      throw new IllegalArgumentException(
          "application genesis of "
              + application.length()
              + " bytes exceeds the limit of "
              + MAX_APPLICATION_BYTES);
    }
  }

  /**
   * Returns the genesis of a new network, with chain ID 0, the default limits and the {@linkplain
   * SigningDomain#NEWEST_VERSION newest protocol version}.
   */
  public static Genesis of(Committee committee) {
    return new Genesis(
        0,
        committee,
        DEFAULT_MAX_TRANSACTIONS,
        DEFAULT_MAX_BLOCK_BYTES,
        Availability.ALL,
        SigningDomain.NEWEST_VERSION,
        Bytes.EMPTY,
        Hash.ZERO);
  }

  /** Returns a copy with this chain ID. */
  public Genesis withChainId(long id) {
    return new Genesis(
        id,
        committee,
        maxTransactions,
        maxBlockBytes,
        availability,
        protocolVersion,
        application,
        initialState);
  }

  /** Returns a copy with this limit on transactions per block. */
  public Genesis withMaxTransactions(int count) {
    return new Genesis(
        chainId,
        committee,
        count,
        maxBlockBytes,
        availability,
        protocolVersion,
        application,
        initialState);
  }

  /** Returns a copy with this payload size limit, from 1,024 to {@link #MOST_BLOCK_BYTES} bytes. */
  public Genesis withMaxBlockBytes(int bytes) {
    return new Genesis(
        chainId,
        committee,
        maxTransactions,
        bytes,
        availability,
        protocolVersion,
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
        protocolVersion,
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
        protocolVersion,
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
        protocolVersion,
        application,
        commitment);
  }

  /**
   * Returns a copy whose first epoch has this protocol version, to reproduce the genesis of an
   * existing network.
   *
   * @throws IllegalArgumentException if this release lacks the version
   */
  public Genesis withProtocolVersion(int version) {
    return new Genesis(
        chainId,
        committee,
        maxTransactions,
        maxBlockBytes,
        availability,
        version,
        application,
        initialState);
  }

  /** Returns the limits of the first epoch. Later epochs may have higher ones. */
  public BlockLimits limits() {
    return new BlockLimits(maxBlockBytes, maxTransactions);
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
    return new SigningDomain(protocolVersion, chainId, hash());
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
      long chainId = reader.counter("chain id");
      Committee committee = Committee.read(reader);
      int maxTransactions = reader.i32();
      int maxBlockBytes = reader.i32();
      Availability availability = Availability.read(reader);
      int leaders = reader.u8();
      if (leaders != ROUND_ROBIN_CODE) {
        throw new DecodeException("unknown leader strategy " + leaders);
      }
      Bytes application = reader.bytes(MAX_APPLICATION_BYTES, "length of the application genesis");
      boolean hasTail = reader.remaining() > 0;
      Genesis genesis =
          new Genesis(
              chainId,
              committee,
              maxTransactions,
              maxBlockBytes,
              availability,
              hasTail ? readVersion(reader) : SigningDomain.FIRST_VERSION,
              application,
              hasTail ? reader.hash() : Hash.ZERO);
      if (hasTail && genesis.omitsTail()) {
        throw new DecodeException("the initial state of a genesis must be omitted if it is zero");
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
  private boolean omitsTail() {
    return protocolVersion == SigningDomain.FIRST_VERSION && initialState.equals(Hash.ZERO);
  }

  private CanonicalWriter write(CanonicalWriter writer) {
    writer.i64(chainId);
    committee.write(writer);
    availability
        .write(writer.i32(maxTransactions).i32(maxBlockBytes))
        .u8(ROUND_ROBIN_CODE)
        .bytes(application);
    return omitsTail() ? writer : writer.i32(protocolVersion).hash(initialState);
  }

  /**
   * Reads the version and checks it at once, because a later one may be followed by other fields.
   */
  private static int readVersion(CanonicalReader reader) throws DecodeException {
    int version = reader.i32();
    if (!isSupported(version)) {
      throw new DecodeException(unsupported(version));
    }
    return version;
  }

  private static boolean isSupported(int version) {
    return version >= SigningDomain.FIRST_VERSION && version <= SigningDomain.NEWEST_VERSION;
  }

  private static String unsupported(int version) {
    return "the genesis has protocol version %s, but this release supports 1 to %s"
        .formatted(Integer.toUnsignedString(version), SigningDomain.NEWEST_VERSION);
  }
}
