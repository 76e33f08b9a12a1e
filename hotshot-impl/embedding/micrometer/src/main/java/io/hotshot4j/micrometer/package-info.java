/**
 * Publishes a node's metrics to the host's Micrometer registry; see {@link
 * io.hotshot4j.micrometer.HotShotMeters}. The registry's threads read the metrics, and the node's
 * threads update them.
 */
@NullMarked
package io.hotshot4j.micrometer;

import org.jspecify.annotations.NullMarked;
