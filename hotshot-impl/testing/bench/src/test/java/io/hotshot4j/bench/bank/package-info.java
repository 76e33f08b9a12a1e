@NullMarked
package io.hotshot4j.bench.bank;

import org.jspecify.annotations.NullMarked;
