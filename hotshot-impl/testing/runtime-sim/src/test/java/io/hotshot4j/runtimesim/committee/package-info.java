/** Simulates networks with a DA committee, and checks doc/spec/committee.md. */
@NullMarked
package io.hotshot4j.runtimesim.committee;

import org.jspecify.annotations.NullMarked;
