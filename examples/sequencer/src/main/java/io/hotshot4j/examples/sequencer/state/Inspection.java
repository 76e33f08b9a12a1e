package io.hotshot4j.examples.sequencer.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * A summary of a data directory. Missing parts are null.
 *
 * @param inUse whether a sequencer has it open
 * @param network the contents of {@code genesis.json}
 * @param epoch the latest epoch that the node knows
 * @param chain the decided blocks
 * @param signed the safety record, which stores the views in which the member last signed
 * @param snapshotHeight the height of the latest snapshot
 * @param accepted the transactions that this node accepted from clients
 * @param bytes file sizes, by kind
 * @param problems damage, and anything else that prevents a node from starting
 * @param repairs what the next start would repair
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Inspection(
    String directory,
    boolean inUse,
    @Nullable Network network,
    @Nullable LatestEpoch epoch,
    Key key,
    @Nullable Chain chain,
    @Nullable Signed signed,
    @Nullable Long snapshotHeight,
    Accepted accepted,
    SortedMap<String, Long> bytes,
    List<String> problems,
    List<String> repairs) {

  /**
   * A network, with the members of its first epoch.
   *
   * @param payloadKeepers how many members keep payloads
   */
  public record Network(long chainId, String genesisHash, int members, int payloadKeepers) {}

  /**
   * The latest epoch that the inspected node knows.
   *
   * @param firstHeight the height of its first block, which the node may not have yet
   * @param checkpoint the last block of the previous epoch, as {@code --checkpoint} takes it
   * @param payloadKeepers how many members keep payloads
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record LatestEpoch(
      long number,
      int protocolVersion,
      long firstHeight,
      @Nullable String checkpoint,
      List<Seat> members,
      int payloadKeepers) {}

  /** A member of an epoch. */
  public record Seat(String publicKey, long stake) {}

  /**
   * A node's key.
   *
   * @param publicKey null if the file is encrypted or missing and the safety record has no key
   * @param hasFile whether {@code key.pem} exists
   * @param member the node's index in the latest epoch's committee, or null for a non-member
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Key(@Nullable String publicKey, boolean hasFile, @Nullable Integer member) {}

  /**
   * The range of decided blocks in a data directory. Without blocks, {@code lastHeight} is 0.
   *
   * @param undecided blocks that are stored and not decided
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Chain(
      long firstHeight,
      long lastHeight,
      @Nullable Long lastView,
      @Nullable String lastTime,
      int undecided) {}

  /**
   * The views of a member's latest vote, timeout and proposal, from the safety record that keeps it
   * from signing twice; 0 for none.
   *
   * @param isLost whether the safety record is missing, so that the member must rejoin
   * @param lockView the view of the highest certificate
   * @param floorView the signing floor: the member signs nothing in or below this view
   */
  public record Signed(
      boolean isLost,
      long voteView,
      long timeoutView,
      long proposalView,
      long lockView,
      long floorView) {}

  /**
   * A count of the transactions that the node accepted from clients and stored in {@code
   * accepted.log}.
   *
   * @param waiting the number not found in the searched blocks, and so probably undecided
   * @param blocksSearched the number of recent blocks that were searched
   */
  public record Accepted(int waiting, long blocksSearched) {}
}
