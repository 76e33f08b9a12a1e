/**
 * Implements the test tiers. The parent pom adds this package to the tests of every module, and
 * sets the system property {@code test.tier} to {@code fast}, {@code slow} or {@code full}.
 */
@NullMarked
package io.hotshot4j.tiers;

import org.jspecify.annotations.NullMarked;
