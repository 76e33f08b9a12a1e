@NullMarked
package io.hotshot4j.bench.rollup;

import org.jspecify.annotations.NullMarked;
