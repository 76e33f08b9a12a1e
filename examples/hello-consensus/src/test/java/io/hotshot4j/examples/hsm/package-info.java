/** Tests the signer against SoftHSM. Threads: the test thread and the signers' executor. */
@NullMarked
package io.hotshot4j.examples.hsm;

import org.jspecify.annotations.NullMarked;
