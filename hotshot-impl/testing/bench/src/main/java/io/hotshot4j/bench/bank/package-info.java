/**
 * A network that executes wallet-signed transfers. Its members may run on another checkout's jars,
 * so their code must use only what release 4 has.
 */
@NullMarked
package io.hotshot4j.bench.bank;

import org.jspecify.annotations.NullMarked;
