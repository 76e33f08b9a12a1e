package io.hotshot4j.core;

/**
 * The sizes of a replica's collections, for monitoring and for testing their limits. Below, n is
 * the number of members.
 *
 * @param blocks undecided blocks, of which at most {@link Limits#DETACHED_BLOCKS} are not connected
 *     to the last decided block
 * @param payloads payloads recorded as available
 * @param proposals at most one for each of {@link Limits#VIEW_MEMORY} + 1 views
 * @param votes at most n votes and n commit votes for each of {@link Limits#VIEW_MEMORY} + {@link
 *     Limits#VIEW_WINDOW} + 1 views
 * @param timeouts at most n for each of {@link Limits#VIEW_WINDOW} + 1 views
 * @param daVotes at most one per DA committee member for each of {@link Limits#VIEW_WINDOW} + 1
 *     views
 * @param daCertificates at most one for each of {@link Limits#VIEW_WINDOW} + 1 views
 * @param fetches outstanding block requests, at most {@link Limits#OUTSTANDING_FETCHES}
 * @param laggards peers recently told that they are behind, at most {@link Limits#LAGGARDS}
 * @param earlyBytes size of the block ranges that arrived early, at most {@link Limits#EARLY_BYTES}
 */
public record Footprint(
    int blocks,
    int payloads,
    int proposals,
    int votes,
    int timeouts,
    int daVotes,
    int daCertificates,
    int fetches,
    int laggards,
    long earlyBytes) {}
