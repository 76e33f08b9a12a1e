package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.node.members.Seat;

/**
 * A validator's entry in the stake table contract, with verified signatures.
 *
 * @param seat the member, with its address and its stake in gwei
 * @param url the member's API, an HTTP or HTTPS URL with any host; empty if it has none
 */
public record StakedSeat(Seat seat, String url) {}
