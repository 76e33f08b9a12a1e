/** The signer against SoftHSM. Threads: the test's and the signers'. */
@NullMarked
package io.hotshot4j.examples.hsm;

import org.jspecify.annotations.NullMarked;
