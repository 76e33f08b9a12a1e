/** Load on HTTP APIs: the sequencer's, and etcd's as a baseline. */
@NullMarked
package io.hotshot4j.bench.http;

import org.jspecify.annotations.NullMarked;
