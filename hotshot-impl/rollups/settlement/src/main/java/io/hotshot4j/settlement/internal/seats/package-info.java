/**
 * Turns the snapshots (seals) of a stake table into approved changes of members
 * (doc/spec/staking.md#staked-members).
 *
 * <p>One thread reads the table and another runs the rounds of agreement, so a slow provider delays
 * no frame. Transport threads only store frames.
 */
@NullMarked
package io.hotshot4j.settlement.internal.seats;

import org.jspecify.annotations.NullMarked;
