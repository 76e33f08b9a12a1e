/**
 * Simulates networks whose applications take time and fail on some transactions. Each run has one
 * thread. It leaves out lost messages, DA committees and changes of members.
 */
@NullMarked
package io.hotshot4j.runtimesim.load;

import org.jspecify.annotations.NullMarked;
